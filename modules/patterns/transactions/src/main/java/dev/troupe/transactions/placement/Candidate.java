package dev.troupe.transactions.placement;

import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.singleton.ClusterSingletonMessage;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;

/** The actor whose existence shows that this node can run a name, and its child, the claim. */
final class Candidate {

  enum Command {
    CLAIM,
    RUN,
    RELEASE,
    WITHDRAW
  }

  record Claimed(ActorRef<Object> claim) {}

  /** The singleton manager of a leaving member has stopped its singleton permanently. */
  record HandedOver(Address member) {}

  // Pekko's handover messages are private classes, but their manifests are its wire format.
  private static final String HAND_OVER_TO_ME = "A";
  private static final String HAND_OVER_DONE = "C";
  private static final String TAKE_OVER_FROM_ME = "D";

  private Candidate() {}

  static String actorName(String name) {
    return "singletonManager" + name;
  }

  static Behavior<Object> create(String name, Behavior<Object> work, ActorRef<Object> locator) {
    Behavior<Object> claim =
        Behaviors.receiveMessage(
            message -> {
              if (message == Command.RUN) {
                return work;
              }
              locator.tell(message);
              return Behaviors.same();
            });
    return Behaviors.receive(
        (context, message) -> {
          if (message == Command.CLAIM) {
            locator.tell(new Claimed(context.spawn(Placement.resuming(claim), name)));
          } else if (message == Command.RELEASE) {
            context.getChild(name).ifPresent(context::stop);
          } else if (message instanceof ClusterSingletonMessage) {
            takeOver(context, message, locator);
          }
          return message == Command.WITHDRAW ? Behaviors.stopped() : Behaviors.same();
        });
  }

  /** Without a reply, a leaving singleton manager would delay its node's shutdown. */
  private static void takeOver(
      ActorContext<Object> context, Object message, ActorRef<Object> locator) {
    var classic = Adapter.toClassic(context);
    var serialization = SerializationExtension.get(context.getSystem());
    var serializer = serialization.findSerializerFor(message);
    String manifest = Serializers.manifestFor(serializer, message);
    if (manifest.equals(TAKE_OVER_FROM_ME)) {
      var reply = serialization.deserialize(new byte[0], serializer.identifier(), HAND_OVER_TO_ME);
      classic.sender().tell(reply.get(), classic.self());
    } else if (manifest.equals(HAND_OVER_DONE)) {
      locator.tell(new HandedOver(classic.sender().path().address()));
    }
  }
}
