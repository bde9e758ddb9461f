package dev.troupe.pekko;

import java.util.Optional;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;
import org.apiguardian.api.API;

/**
 * The messages of a leaving cluster singleton manager. Their classes are private, but their
 * manifests are Pekko's wire format.
 */
@API(status = API.Status.INTERNAL)
public final class SingletonHandover {
  private static final String HAND_OVER_TO_ME = "A";
  private static final String HAND_OVER_DONE = "C";
  private static final String TAKE_OVER_FROM_ME = "D";

  private SingletonHandover() {}

  /**
   * Answers the actor's current message as the next manager would. Without a reply, the sender
   * would delay its node's shutdown.
   *
   * @return the sender's member, if it has stopped its singleton permanently
   */
  public static Optional<Address> answer(ActorContext<?> context, Object message) {
    var classic = Adapter.toClassic(context);
    var serialization = SerializationExtension.get(context.getSystem());
    var serializer = serialization.findSerializerFor(message);
    String manifest = Serializers.manifestFor(serializer, message);
    if (manifest.equals(TAKE_OVER_FROM_ME)) {
      var reply = serialization.deserialize(new byte[0], serializer.identifier(), HAND_OVER_TO_ME);
      classic.sender().tell(reply.get(), classic.self());
    }
    return manifest.equals(HAND_OVER_DONE)
        ? Optional.of(classic.sender().path().address())
        : Optional.empty();
  }
}
