package dev.troupe.simulation.pekko;

import dev.troupe.simulation.network.Messages;
import dev.troupe.simulation.pekko.serialization.Copies;
import dev.troupe.simulation.pekko.serialization.JacksonCodec;
import dev.troupe.simulation.pekko.serialization.SizeEstimate;
import java.io.NotSerializableException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serialization$;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.apache.pekko.serialization.jackson.JacksonSerializer;
import scala.util.DynamicVariable;

/**
 * Serializes messages with the nodes' own serializers, as in production. Jackson serializers belong
 * to no node (see {@link SharedMappers}), so they are looked up once per class and run; see {@link
 * Form}.
 */
final class Codec {

  private static final DynamicVariable<Serialization.Information> CURRENT =
      Serialization$.MODULE$.currentTransportInformation();

  /** A message in transit between nodes. */
  sealed interface InTransit {

    /** Returns the serialized size, or 0 if the message was not serialized. */
    default int length() {
      return switch (this) {
        case Written(byte[] bytes, JacksonCodec jackson) -> bytes.length;
        case Encoded(byte[] bytes, int serializer, String manifest) -> bytes.length;
        case Unserialized unserialized -> 0;
      };
    }

    /** Serialized by a shared Jackson serializer. */
    record Written(byte[] bytes, JacksonCodec jackson) implements InTransit {}

    /** Serialized for the receiver's own serializer with this id. */
    record Encoded(byte[] bytes, int serializerId, String manifest) implements InTransit {}

    /** Not serialized; its actor references belong to the sending incarnation. */
    record Unserialized(Object message, Incarnation from) implements InTransit {}
  }

  private final Messages messages;
  private final boolean checksSize;
  private final Map<Class<?>, JacksonCodec> jacksonCodecs = new HashMap<>(); // never iterated

  private boolean sharesSerializers = true;

  Codec(Messages messages, boolean checksSize) {
    this.checksSize = checksSize;
    this.messages = messages;
  }

  /** Makes each receiver use its own serializer, because the nodes may run different releases. */
  void stopSharingSerializers() {
    sharesSerializers = false;
  }

  /**
   * @throws Exception any exception of the serializer, declared or not
   */
  InTransit encode(Object message, Incarnation sender) throws Exception {
    if (!sharesSerializers) {
      return as(sender, () -> encoded(message, sender.serialization()));
    }
    return messages == Messages.COPIED
            && Copies.areKnownOf(message)
            && !(checksSize && SizeEstimate.mayExceedAFrame(message))
        ? new InTransit.Unserialized(message, sender)
        : written(message, sender);
  }

  /**
   * @throws Exception any exception of the serializer, declared or not
   */
  Object decode(InTransit message, Incarnation receiver) throws Exception {
    return switch (message) {
      case InTransit.Written(byte[] bytes, JacksonCodec jackson) when !jackson.isBound() ->
          jackson.read(bytes);
      case InTransit.Written(byte[] bytes, JacksonCodec jackson) ->
          as(receiver, () -> jackson.read(bytes));
      case InTransit.Encoded(byte[] bytes, int serializer, String manifest) ->
          receiver.serialization().deserialize(bytes, serializer, manifest).get();
      case InTransit.Unserialized(Object unserialized, Incarnation from) ->
          Copies.of(unserialized, reference -> receiver.translate(reference, from));
    };
  }

  private InTransit written(Object message, Incarnation sender) throws Exception {
    JacksonCodec known = jacksonCodecs.get(message.getClass());
    if (known != null && !known.isBound()) {
      return new InTransit.Written(known.write(message), known);
    }
    return as(
        sender,
        () -> {
          JacksonCodec jackson =
              known == null ? jacksonCodecOf(message, sender.serialization()) : known;
          return jackson == null
              ? encoded(message, sender.serialization())
              : new InTransit.Written(jackson.write(message), jackson);
        });
  }

  private static InTransit encoded(Object message, Serialization own) {
    Serializer serializer = own.findSerializerFor(message);
    byte[] bytes = serializer.toBinary(message);
    String manifest = Serializers.manifestFor(serializer, message);
    return new InTransit.Encoded(bytes, serializer.identifier(), manifest);
  }

  /** Runs with the node's transport information, which serializers need for actor references. */
  private static <T> T as(Incarnation node, Callable<T> work) throws Exception {
    Serialization.Information before = CURRENT.value();
    CURRENT.value_$eq(node.information());
    try {
      return work.call();
    } finally {
      CURRENT.value_$eq(before);
    }
  }

  private JacksonCodec jacksonCodecOf(Object message, Serialization own)
      throws NotSerializableException {
    if (own.serializerFor(message.getClass()) instanceof JacksonSerializer serializer) {
      JacksonCodec jackson = new JacksonCodec(serializer, message, own);
      jacksonCodecs.put(message.getClass(), jackson);
      return jackson;
    }
    return null;
  }
}
