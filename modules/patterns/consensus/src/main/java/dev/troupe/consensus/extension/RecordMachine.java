package dev.troupe.consensus.extension;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.StateClient;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * A replicated state machine whose state, commands and queries are your records. Thread-safe. Its
 * stages fail with a {@link dev.troupe.core.extension.TroupeException}.
 *
 * @param <S> the state, which must be immutable
 */
@API(status = API.Status.EXPERIMENTAL)
public final class RecordMachine<S extends Record> {

  /** A command or a query with a reply of type {@code R}. */
  public sealed interface Request<S, R> {}

  /** A change of the state. */
  public non-sealed interface Command<S, R> extends Request<S, R> {
    /**
     * Computes the next state on every voter, and again when the log is replayed. It must be
     * deterministic, in later builds too. An exception rejects the command and changes nothing.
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

  private final RaftGroup group;
  private final ActorRef<StateClient.Message> client;
  private final RecordCodec<S> codec;

  RecordMachine(RaftGroup group, ActorRef<StateClient.Message> client, RecordCodec<S> codec) {
    this.group = group;
    this.client = client;
    this.codec = codec;
  }

  /** Applies a command at most once, although it is retried across changes of leader. */
  public <R> CompletionStage<R> submit(Command<S, R> command) {
    return send(command, new RecordState.Write<>(command));
  }

  /** Answers a query from a state that has every command that was acknowledged before. */
  public <R> CompletionStage<R> query(Query<S, R> query) {
    return send(query, new RecordState.Read<>(query));
  }

  private <R> CompletionStage<R> send(Request<S, R> request, Ask<RecordCodec.Reply> ask) {
    // Enough for one attempt that times out, and another.
    Duration timeout = group.settings().waiting().patience().multipliedBy(2);
    return Stages.call(
        () -> group.ask(client, ask, timeout).thenApply(it -> codec.decode(request, it)));
  }
}
