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
        name, unknown -> new ExternalParticipant(system, spec.node(), name));
  }
}
