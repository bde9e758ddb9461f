package dev.troupe.transactions.calls;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.Troupe;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Setback;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Offers a service as a participant to the nodes that do not run it. It acknowledges each request,
 * so that the shard resends it without using an attempt until the call has ended.
 *
 * @param latestOfOverdueSteps the latest request of each step that has exceeded its timeout
 */
record ServiceEndpoint(
    ActorSystem<?> system,
    String service,
    StepRunners runners,
    ActorRef<CallProtocol.Message> tracker,
    Map<String, Perform> latestOfOverdueSteps) {
  /** Makes the other nodes look for another endpoint, whose node then adopts the open calls. */
  record Stop() implements Wire {}

  /** A remote shard does not report that it has stored an outcome. This outlasts its move. */
  private static final Duration OUTCOME_TTL = Duration.ofSeconds(30);

  private static final Duration OVERDUE_TTL = Duration.ofDays(1);

  Behavior<Wire> behavior() {
    return Behaviors.receive(Wire.class)
        .onMessage(Perform.class, this::perform)
        .onMessage(Stop.class, stop -> Behaviors.stopped())
        .build();
  }

  private Behavior<Wire> perform(Perform request) {
    latestOfOverdueSteps.replace(stepOf(request), request);
    new Setback(Setback.Kind.DRAINING, "'%s' is running on another node".formatted(request.what()))
        .sendFor(request);
    tracker.tell(
        new CallProtocol.Start(
            request.key(),
            stepOf(request),
            true,
            () -> runners.call(service, request),
            result -> compensateAgain(request, 1),
            outcome -> reply(request, outcome)));
    return Behaviors.same();
  }

  private void reply(Perform request, CallOutcome outcome) {
    switch (outcome.kind()) {
      case DONE, UNSTORABLE ->
          request.replyTo().tell(new Participant.Done(request.key(), outcome.result()));
      case REFUSED ->
          request.replyTo().tell(new Participant.Refused(request.key(), outcome.reason()));
      case FAILED -> new Setback(Setback.Kind.FAILED, outcome.reason()).sendFor(request);
      case UNREADABLE ->
          Setback.unreadable(service, request.what(), outcome.reason()).sendFor(request);
      case OPEN -> {
        if (latestOfOverdueSteps.put(stepOf(request), request) == null) {
          Actors.schedule(system, OVERDUE_TTL, () -> latestOfOverdueSteps.remove(stepOf(request)));
        }
      }
      case NOT_STARTED -> {}
    }
    if (outcome.settlesRequest()) {
      Actors.schedule(
          system, OUTCOME_TTL, () -> tracker.tell(new CallProtocol.Discard(request.key())));
    }
  }

  private static String stepOf(Perform request) {
    return request.saga() + "/" + request.step();
  }

  /**
   * Like {@link LateCompensation}, with the default policy, because the step's is on another node.
   */
  private void compensateAgain(Perform succeeded, int attempt) {
    String step = stepOf(succeeded);
    Perform latest = latestOfOverdueSteps.getOrDefault(step, succeeded);
    if (latest.what().equals(succeeded.what())) {
      return;
    }
    var trace = Troupe.get(system).node().trace();
    runners
        .call(service, latest)
        .result()
        .whenComplete(
            (done, failure) -> {
              if (failure == null) {
                trace.emit("late-step-compensated", "step", step);
              } else if (RetryPolicy.DEFAULT.retries(attempt, failure)) {
                Actors.schedule(
                    system,
                    RetryPolicy.DEFAULT.delay(attempt, 0.5),
                    () -> compensateAgain(succeeded, attempt + 1));
              } else {
                trace.emit(
                    "late-step-not-compensated",
                    "step",
                    step,
                    "reason",
                    CallOutcome.of(failure).reason());
              }
            });
  }
}
