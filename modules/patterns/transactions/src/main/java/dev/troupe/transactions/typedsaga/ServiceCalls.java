package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Setback;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Calls a {@link SagaService}, and counts the calls in flight for a graceful shutdown. Thread-safe.
 */
final class ServiceCalls<T> {

  private final JsonValues<T> json;
  private final SagaService<T> service;
  private final Failures failures;
  private final CompletableFuture<Done> drained = new CompletableFuture<>();
  private int inFlight;
  private boolean isDraining;

  ServiceCalls(JsonValues<T> json, SagaService<T> service, Failures failures) {
    this.json = json;
    this.service = service;
    this.failures = failures;
  }

  Behavior<Object> behavior(ActorContext<Object> context, TimerScheduler<Object> timers) {
    var evaluator =
        new Evaluator(
            context,
            timers,
            (request, states) -> {
              perform(request);
              return null;
            });
    return Behaviors.receiveMessage(
        message -> {
          switch (message) {
            case Evaluator.Message it -> evaluator.receive(it, Collections.emptySortedMap());
            case Evaluator.Result it -> evaluator.accept(it, Collections.emptySortedMap());
            default -> evaluator.submit((Perform) message);
          }
          return Behaviors.same();
        });
  }

  private void perform(Perform request) {
    if (!begin()) {
      Failures.reply(request, Setback.Kind.DRAINING, "the service's node is shutting down");
      return;
    }
    var call = new SagaService.Call(request.what(), request.saga() + "/" + request.step());
    Callbacks.stage(
            () ->
                service
                    .perform(call, json.readOfAnyBuild(request.facts().text(Sagas.DATA)))
                    .thenApply(any -> call))
        .whenComplete((result, failure) -> reply(request, Callbacks.cause(failure)))
        .whenComplete((result, failure) -> end());
  }

  private void reply(Perform request, Throwable failure) {
    if (failure == null) {
      request.replyTo().tell(new Participant.Done(request.key(), Facts.NONE));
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
