package dev.troupe.transactions.calls;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.LateSuccess;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.ServiceReply;
import dev.troupe.transactions.saga.Setback;
import dev.troupe.transactions.saga.StartTime;
import dev.troupe.transactions.saga.StepCalls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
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
    Function<LateSuccess, CompletionStage<Done>> storeLateSuccess) {
  /** Makes the other nodes look for another endpoint, whose node then adopts the open calls. */
  record Stop() implements Wire {}

  Behavior<Wire> behavior() {
    return Behaviors.receive(Wire.class)
        .onMessage(Perform.class, this::perform)
        .onMessage(Stop.class, stop -> Behaviors.stopped())
        .build();
  }

  private Behavior<Wire> perform(Perform request) {
    ActorRef<ServiceReply> shard =
        confirms(request) ? request.replyTo().unsafeUpcast() : system.ignoreRef();
    new Setback(Setback.Kind.DRAINING, "'%s' is running on another node".formatted(request.what()))
        .sendFor(request);
    tracker.tell(
        new CallProtocol.Start(
            request.key(),
            request.saga() + "/" + request.step(),
            true,
            request.facts().has(StepCalls.FIRST),
            () -> runners.call(service, request),
            outcome -> succeededLate(request, outcome),
            outcome -> reply(request, outcome),
            Optional.of(new CallProtocol.Remote(service, shard))));
    return Behaviors.same();
  }

  private void reply(Perform request, CallOutcome outcome) {
    if (outcome.settlesRequest() && confirms(request)) {
      return; // The tracker replies.
    }
    switch (outcome.kind()) {
      case DONE, UNSTORABLE ->
          request.replyTo().tell(new Participant.Done(request.key(), outcome.result()));
      case REFUSED ->
          request.replyTo().tell(new Participant.Refused(request.key(), outcome.reason()));
      case FAILED -> new Setback(Setback.Kind.FAILED, outcome.reason()).sendFor(request);
      case UNREADABLE ->
          Setback.unreadable(service, request.what(), outcome.reason()).sendFor(request);
      default -> {} // The shard resends the request.
    }
    if (outcome.settlesRequest()) {
      tracker.tell(new CallProtocol.Stored(request.key()));
    }
  }

  /** Returns false for the shards of earlier releases and of the low-level orchestrator. */
  private static boolean confirms(Perform request) {
    return StartTime.of(request) != StartTime.UNKNOWN;
  }

  private CompletionStage<Done> succeededLate(Perform request, CallOutcome outcome) {
    var saga = RequestKey.of(request.saga().replaceFirst("/1$", ""));
    return storeLateSuccess.apply(
        new LateSuccess(
            saga,
            StartTime.of(request),
            request.key(),
            request.step(),
            request.what(),
            outcome,
            request.facts(),
            List.of()));
  }
}
