package dev.troupe.consensus.extension;

import dev.troupe.consensus.extension.RecordCalls.Answer;
import dev.troupe.consensus.extension.RecordCalls.Submit;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Inbox;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateClient.Withdrawable;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.StageTracker;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * A replicated state machine whose state, commands and queries are your records. Thread-safe. Its
 * stages fail with a {@link dev.troupe.core.extension.TroupeException}. Under overload, commands
 * and queries fail at once with {@link UnavailableException}, and have no effect.
 *
 * @param <S> the state, which must be immutable
 */
@API(status = API.Status.STABLE)
public final class RecordMachine<S extends Record> {

  /** A command or a query with a reply of type {@code R}. */
  public sealed interface Request<S, R> {}

  /** A change of the state. */
  public non-sealed interface Command<S, R> extends Request<S, R> {
    /**
     * Computes the next state on one voter. The log stores the result, so a later build may compute
     * it differently. It may run more than once, so it must have no side effects, and it must
     * return within three seconds. An exception rejects the command and changes nothing, even if
     * the command has modified the state in place.
     */
    Result<S, R> applyTo(S state);
  }

  /** A read of the state. */
  public non-sealed interface Query<S, R> extends Request<S, R> {
    /** Computes the reply. An exception rejects the query. */
    R answer(S state);
  }

  /** The next state, and the reply to the caller. */
  public record Result<S, R>(S state, R reply) {
    public Result {
      Objects.requireNonNull(state, "the next state is null");
    }
  }

  private static final int MAX_KEY_LENGTH = 200;

  private final RaftGroup group;
  private final Inbox client;
  private final RecordCodec<S> codec;
  private final Duration timeout;
  private final GroupCalls commands;
  private final GroupCalls queries;

  RecordMachine(RaftGroup group, ActorRef<StateClient.Message> client, RecordCodec<S> codec) {
    this.group = group;
    this.client = new Inbox(client);
    this.codec = codec;
    // Enough for one attempt that times out, and another.
    this.timeout = group.settings().waiting().patience().multipliedBy(2);
    this.commands = group.changes(timeout);
    this.queries = group.reads(timeout);
  }

  /**
   * Applies a command at most once, although it is retried across changes of leader. It fails with
   * {@link UnavailableException} while the build of some voter does not know the command.
   */
  public <R> CompletionStage<R> submit(Command<S, R> command) {
    return send(
        command,
        (name, json) -> new Submit(name, json, Optional.empty(), Optional.empty()),
        new RecordState.Write<>(command));
  }

  /**
   * Applies a command unless one of its class was applied with this key, and returns the first
   * reply. After {@link OutcomeUnknownException}, call it again with the same key, on any node. If
   * a field that both commands have filled differs, it fails with {@link RejectedException}.
   *
   * @param key 1 to 200 characters. It is kept for {@code troupe.idempotency-ttl}
   */
  public <R> CompletionStage<R> submit(String key, Command<S, R> command) {
    if (key == null || key.isEmpty() || key.length() > MAX_KEY_LENGTH) {
      var invalid =
          RejectedException.byTroupe(
              "an idempotency key needs 1 to %d characters".formatted(MAX_KEY_LENGTH));
      return Stages.call(() -> CompletableFuture.failedStage(invalid));
    }
    return send(
        command,
        (name, json) ->
            new Submit(
                name,
                json,
                Optional.of(group.currentKey(key)),
                Optional.of(codec.types.fingerprint(command, json))),
        null);
  }

  /** Answers a query from a state that has every command that was acknowledged before. */
  public <R> CompletionStage<R> query(Query<S, R> query) {
    return StageTracker.droppable(
        send(query, RecordCalls.Query::new, new RecordState.Read<>(query)));
  }

  /**
   * @param former the request for a group below feature level 3, or null if there is none
   */
  private <R> CompletionStage<R> send(
      Request<S, R> request,
      BiFunction<String, String, Ask<Answer>> message,
      Ask<RecordCodec.Reply> former) {
    return (request instanceof Command ? commands : queries)
        .run(
            call -> {
              String json = encode(request);
              var ask = message.apply(request.getClass().getSimpleName(), json);
              return ask(ask, call)
                  .<CompletionStage<R>>handle(
                      (answer, failure) -> {
                        if (failure == null) {
                          return CompletableFuture.completedStage(result(request, answer));
                        } else if (!(Callbacks.cause(failure) instanceof RejectedException)) {
                          return CompletableFuture.failedStage(failure);
                        } else if (former == null) {
                          throw RejectedException.byTroupe(Callbacks.cause(failure).getMessage());
                        }
                        return ask(former, call)
                            .thenApply(it -> decode(request, () -> codec.reply(request, it)));
                      })
                  .thenCompose(stage -> stage);
            });
  }

  private <R> CompletionStage<R> ask(Ask<R> request, CompletableFuture<?> call) {
    return request instanceof Ask.Change
        ? group.ask(client, Withdrawable.of(request, call), timeout)
        : group.read(timeout, call, left -> group.ask(client, request, left));
  }

  private String encode(Request<S, ?> request) {
    try {
      return codec.types.of(request).request().encode(request).json();
    } catch (IllegalArgumentException e) {
      throw RejectedException.byTroupe(e.getMessage());
    }
  }

  private <R> R result(Request<S, R> request, Answer answer) {
    return switch (answer.kind()) {
      case VALUE ->
          decode(request, () -> codec.types.of(request).reply().decode(answer.text()).value());
      case REFUSED -> throw new RejectedException(answer.text());
      case INVALID -> throw RejectedException.byTroupe(answer.text());
      case UNAVAILABLE -> throw new UnavailableException(answer.text());
    };
  }

  @SuppressWarnings("unchecked") // it is decoded as the request's reply type
  private <R> R decode(Request<S, R> request, Supplier<?> reply) {
    try {
      return (R) reply.get();
    } catch (IllegalArgumentException | Codec.IncompatibleException e) {
      throw request instanceof Command
          ? new OutcomeUnknownException(
              "the command may have been applied, but its reply is unreadable: " + e.getMessage())
          : new UnavailableException(e.getMessage());
    }
  }
}
