package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Sends each request to the participant on the node that {@code troupe.saga.owners} names. */
final class ExternalDelivery implements Delivery {
  private final ActorSystem<?> system;
  private final SagaShard.Spec spec;
  private final ActorRef<Participant.Reply> replies;
  private final Map<String, ExternalParticipant> participants = new TreeMap<>();

  ExternalDelivery(
      ActorSystem<?> system, SagaShard.Spec spec, ActorRef<Participant.Reply> replies) {
    this.system = system;
    this.spec = spec;
    this.replies = replies;
    // Start discovery now, or the first request would be lost.
    spec.definitions().participants().stream()
        .filter(it -> !LocalStep.isLocal(it))
        .filter(name -> spec.host().filter(it -> it.calls().serves(name)).isEmpty())
        .forEach(this::participant);
  }

  @Override
  public void send(Receiver receiver, StepCalls.Invocation invocation) {
    String to = invocation.request().participant();
    participant(to)
        .tell(spec.settings().home(to), message(invocation, invocation.request().facts()));
  }

  @Override
  public void withdraw(RequestKey request) {
    // These messages are not buffered.
  }

  Participant.Perform message(StepCalls.Invocation it, Facts data) {
    return new Participant.Perform(
        it.request().key(),
        it.saga().id().toString(),
        it.step().name(),
        it.request().what(),
        data,
        replies);
  }

  /** A stored request can name a participant that no definition has any more. */
  private ExternalParticipant participant(String name) {
    return participants.computeIfAbsent(
        name,
        unknown -> {
          var participant = new ExternalParticipant(system, spec.node(), name);
          participant.lookUp(spec.settings().home(name));
          return participant;
        });
  }
}
