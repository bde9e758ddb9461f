package dev.troupe.transactions.placement;

import dev.troupe.core.actor.Actors;
import dev.troupe.pekko.SingletonHandover;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.singleton.ClusterSingletonMessage;

/** The actor whose existence shows that this node can run a name, and its child, the claim. */
final class Candidate {

  sealed interface Message permits Command, Inbound {}

  enum Command implements Message {
    CLAIM,
    RUN,
    RELEASE,
    WITHDRAW
  }

  private Candidate() {}

  static String actorName(String name) {
    return "singletonManager" + name;
  }

  static Behavior<Message> create(
      String name, Behavior<?> work, ActorRef<Locator.Message> locator) {
    return Inbound.accepting(
        Message.class,
        Behaviors.receive(
            (context, message) -> {
              switch (message) {
                case Command.CLAIM ->
                    locator.tell(
                        new Locator.Claimed(
                            context
                                .spawn(Actors.resuming(claim(work, locator)), name)
                                .unsafeUpcast()));
                case Command.RELEASE -> context.getChild(name).ifPresent(context::stop);
                case Command.WITHDRAW -> {
                  return Behaviors.stopped();
                }
                case Command.RUN -> {} // Only the claim receives it.
                case Inbound.Payload(ClusterSingletonMessage it) ->
                    SingletonHandover.answer(context, it)
                        .map(Locator.HandedOver::new)
                        .ifPresent(locator::tell);
                case Inbound other -> {}
              }
              return Behaviors.same();
            }));
  }

  /**
   * Until it runs the work, a claim passes the work's messages to the locator, which buffers them.
   */
  private static <M> Behavior<M> claim(Behavior<M> work, ActorRef<Locator.Message> locator) {
    return Behaviors.receiveMessage(
        message -> {
          if (message == Command.RUN) {
            return work;
          }
          locator.tell(new Inbound.Payload(message));
          return Behaviors.same();
        });
  }
}
