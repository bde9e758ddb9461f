package dev.troupe.management.endpoints;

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
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.Json;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Sends requests to the coordination group, and turns their outcomes into HTTP responses. */
final class CoordinationClient {

  private static final ProtocolKey<StateClient.Message> GROUP = StateGroup.key(Coordination.GROUP);

  private final Executor dispatcher;
  private final NodeId self;
  private final Peers<StateClient.Message> clients;
  private final Duration timeout;
  private final RouteAdmission gets;
  private final RouteAdmission writes;
  private final RouteAdmission enqueues;

  CoordinationClient(ActorSystem<?> system, NodeContext node, Duration timeout) {
    this.dispatcher = system.executionContext();
    this.self = node.id();
    this.clients = node.discovery().peers(GROUP);
    this.timeout = timeout;
    this.gets = new RouteAdmission(system, node, "group " + Coordination.GROUP, timeout);
    this.writes = new RouteAdmission(system, node, "group " + Coordination.GROUP, timeout);
    this.enqueues = new RouteAdmission(system, node, "group " + Coordination.GROUP, timeout);
    clients.find(self); // start discovery now
  }

  Duration timeout() {
    return timeout;
  }

  /**
   * Returns the outcome of a request. The group's client enforces the timeout. The stage may fail;
   * see {@link RequestFailed}.
   */
  <R> CompletionStage<Outcome<R>> outcome(Ask<R> request, Duration within) {
    var client = clients.find(self);
    if (client.isEmpty()) {
      return CompletableFuture.failedFuture(ActorClient.notFound("the coordination group", self));
    }
    var result = new CompletableFuture<Outcome<R>>();
    // The response is built outside the group's client, which all requests share.
    Consumer<Outcome<R>> complete = outcome -> dispatcher.execute(() -> result.complete(outcome));
    client.get().tell(new StateClient.Call<>(request, within, complete));
    return result;
  }

  CompletionStage<Response> ask(Ask<?> request) {
    return outcome(request, timeout).thenApply(CoordinationClient::response);
  }

  CompletionStage<Response> get(String key) {
    return gets.run(() -> ask(new Key.Get(key)));
  }

  /** Applies a command, at most once per idempotency key if the HTTP request has one. */
  CompletionStage<Response> change(RequestParams params, Change<?> command) {
    Supplier<CompletionStage<Response>> send = () -> ask(keyed(params, command));
    return switch (command) {
      case Job.Enqueue job -> enqueues.run(send);
      case Key.Write write -> writes.run(send);
      default -> send.get();
    };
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
