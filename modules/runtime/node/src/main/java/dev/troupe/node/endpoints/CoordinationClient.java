package dev.troupe.node.endpoints;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.api.Json;
import dev.troupe.node.api.RequestParams;
import dev.troupe.node.api.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Sends requests to the coordination group, and turns their outcomes into HTTP responses. */
final class CoordinationClient {

  private static final ProtocolKey<StateClient.Message> GROUP = StateGroup.key(Coordination.GROUP);

  private final NodeContext node;
  private final Duration timeout;
  private final ActorClient actors;

  CoordinationClient(ActorSystem<?> system, NodeContext node, Duration timeout) {
    this.node = node;
    this.timeout = timeout;
    // One second longer, because the group's client reports a timeout with a better reason.
    this.actors = new ActorClient(system, node, timeout.plusSeconds(1)).discover(GROUP, node.id());
  }

  Duration timeout() {
    return timeout;
  }

  /** Returns the outcome of a request. The stage may fail; see {@link ActorClient#told}. */
  <R> CompletionStage<Outcome<R>> outcome(Ask<R> request, Duration within) {
    return actors.ask(
        GROUP,
        node.id(),
        "the coordination group",
        (ActorRef<Outcome<R>> replyTo) -> new StateClient.Asked<>(request, within, replyTo));
  }

  CompletionStage<Response> ask(Ask<?> request) {
    return ActorClient.respond(outcome(request, timeout), CoordinationClient::response);
  }

  /** Applies a command, at most once per idempotency key if the HTTP request has one. */
  CompletionStage<Response> change(RequestParams params, Change<?> command) {
    return ask(keyed(params, command));
  }

  static Change<?> keyed(RequestParams params, Change<?> command) {
    return params
        .idempotencyKey()
        .<Change<?>>map(key -> Requests.Once.of(key, command))
        .orElse(command);
  }

  static Response response(Outcome<?> outcome) {
    return switch (outcome) {
      case Answered<?>(Requests.KeyReused reused) ->
          Response.error(
              422,
              "this Idempotency-Key was used for a different request. Nothing was changed. Use a new key");
      case Answered<?>(var reply) ->
          conflict(reply)
              .map(reason -> new Response(409, Json.object(reply, "error", reason)))
              .orElseGet(() -> new Response(200, Json.object(reply)));
      case Refused<?>(String reason) -> Response.error(409, reason);
      case NotDone<?>(String reason) ->
          Response.error(503, reason + ": nothing was done, try again");
      case Unknown<?>(String reason) -> Response.unknown(reason);
    };
  }

  /** Returns the message for a negative reply. */
  private static Optional<String> conflict(Object reply) {
    return Optional.ofNullable(
        switch (reply) {
          case Lock.Busy busy -> "the lock is held by another lease: nothing was done";
          case Lock.Gone gone -> "the lease has ended, or the lock was released";
          case Key.Different different -> "a condition does not hold: nothing was written";
          case Key.Compacted compacted ->
              "the changes after this revision are no longer available: read the keys again";
          case Job.Empty empty -> "no job is ready";
          case Job.Lost lost ->
              "the job does not exist, is in another state, or belongs to a later attempt";
          default -> null;
        });
  }
}
