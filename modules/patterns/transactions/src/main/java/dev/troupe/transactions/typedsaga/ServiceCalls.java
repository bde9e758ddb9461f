package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Setback;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/**
 * Calls a {@link SagaService} or the functions of flows, and counts the calls in flight for a
 * graceful shutdown. Thread-safe.
 */
final class ServiceCalls {

  private final Failures failures;
  private final CompletableFuture<Done> drained = new CompletableFuture<>();
  private int inFlight;
  private boolean isDraining;

  private ServiceCalls(Failures failures) {
    this.failures = failures;
  }

  /** Starts the actor of a service on this node. */
  static <T> void start(
      Placement placement, String name, JsonValues<T> json, SagaService<T> service) {
    start(placement, name, request -> invocation((Perform) request, json, service));
  }

  private static <T> LocalStep.Invoke invocation(
      Perform request, JsonValues<T> json, SagaService<T> service) {
    LocalStep.Code code =
        (system, known, stepId) -> {
          T data = json.readOfAnyBuild(known.facts().text(Sagas.DATA));
          var call = new SagaService.Call(request.what(), stepId);
          return service.perform(call, data).thenApply(any -> Facts.NONE);
        };
    var input = new Known(request.saga(), request.facts(), Collections.emptySortedMap());
    return new LocalStep.Invoke(request, code, input);
  }

  /** Starts the actor that calls the functions of this node's flows. */
  static void startForFlows(Placement placement) {
    start(placement, LocalStep.CALLS, LocalStep.Invoke.class::cast);
  }

  private static void start(
      Placement placement, String name, Function<Object, LocalStep.Invoke> toCall) {
    var calls = new ServiceCalls(new Failures(placement.system(), name));
    String actor = Participant.key(name).name();
    placement.besidePartitions(
        actor,
        Evaluator.stateless(
            toCall.andThen(it -> Evaluator.Task.of(it.request(), any -> calls.perform(it)))));
    placement.drainOnShutdown(actor, calls::drain);
  }

  private void perform(LocalStep.Invoke call) {
    Perform request = call.request();
    if (!begin()) {
      Failures.reply(request, Setback.Kind.DRAINING, "the service's node is shutting down");
      return;
    }
    Callbacks.stage(
            () ->
                call.code()
                    .call(failures.system(), call.input(), request.saga() + "/" + request.step()))
        .whenComplete((result, failure) -> reply(request, result, Callbacks.cause(failure)))
        .whenComplete((result, failure) -> end());
  }

  private void reply(Perform request, Facts result, Throwable failure) {
    if (failure == null) {
      request.replyTo().tell(new Participant.Done(request.key(), result));
    } else if (RetryPolicy.isFinal(failure)) {
      request.replyTo().tell(new Participant.Refused(request.key(), "" + failure.getMessage()));
    } else if (failure instanceof JsonValues.UnreadableException) {
      failures.unreadable(request, failure.getMessage());
    } else {
      failures.failed(request, failure);
    }
  }

  private synchronized boolean begin() {
    inFlight += isDraining ? 0 : 1;
    return !isDraining;
  }

  private synchronized void end() {
    if (--inFlight == 0 && isDraining) {
      drained.complete(Done.done());
    }
  }

  synchronized CompletionStage<Done> drain() {
    isDraining = true;
    return inFlight == 0 ? CompletableFuture.completedStage(Done.done()) : drained;
  }
}
