package dev.troupe.transactions.calls;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LateSuccess;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Setback;
import dev.troupe.transactions.saga.StartTime;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Offers a service as a participant to the nodes that do not run it. It acknowledges each request,
 * so that the shard resends it without using an attempt until the call has ended.
 */
record ServiceEndpoint(
    ActorSystem<?> system,
    String service,
    StepRunners runners,
    ActorRef<CallProtocol.Message> tracker,
    Consumer<LateSuccess> onLateSuccess) {
  /** Makes the other nodes look for another endpoint, whose node then adopts the open calls. */
  record Stop() implements Wire {}

  /** A remote shard does not report that it has stored an outcome. This outlasts its move. */
  private static final Duration OUTCOME_TTL = Duration.ofSeconds(30);

  Behavior<Wire> behavior() {
    return Behaviors.receive(Wire.class)
        .onMessage(Perform.class, this::perform)
        .onMessage(Stop.class, stop -> Behaviors.stopped())
        .build();
  }

  private Behavior<Wire> perform(Perform request) {
    new Setback(Setback.Kind.DRAINING, "'%s' is running on another node".formatted(request.what()))
        .sendFor(request);
    tracker.tell(
        new CallProtocol.Start(
            request.key(),
            request.saga() + "/" + request.step(),
            true,
            () -> runners.call(service, request),
            result -> succeededLate(request, result),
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
      case OPEN, NOT_STARTED -> {}
    }
    if (outcome.settlesRequest()) {
      Actors.schedule(
          system, OUTCOME_TTL, () -> tracker.tell(new CallProtocol.Discard(request.key())));
    }
  }

  private void succeededLate(Perform request, Facts result) {
    var saga = RequestKey.of(request.saga().replaceFirst("/1$", ""));
    onLateSuccess.accept(
        new LateSuccess(
            saga,
            StartTime.of(request),
            request.key(),
            request.step(),
            request.what(),
            result,
            request.facts(),
            List.of()));
  }
}
