package dev.troupe.management.endpoints;

import dev.troupe.core.admission.Admission;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** The {@link Admission} of an HTTP route, which responds to an overload with 503. Thread-safe. */
final class RouteAdmission {
  private final Admission admission;
  private final Duration timeout;

  RouteAdmission(ActorSystem<?> system, NodeContext node, String server, Duration timeout) {
    // The server's limit on connections bounds the queue.
    this.admission = new Admission(system, node.monotonic(), server, open -> false);
    this.timeout = timeout;
  }

  CompletionStage<Response> run(Supplier<CompletionStage<Response>> route) {
    var response = new CompletableFuture<Response>();
    return admission
        .run(
            timeout,
            () ->
                route
                    .get()
                    .thenApply(
                        it -> {
                          response.complete(it);
                          RequestFailed.unless(
                              it.status() < 500, it.status(), "The request was not answered");
                          return it;
                        }))
        .exceptionally(
            failure -> response.isDone() ? response.join() : RequestFailed.responseTo(failure));
  }
}
