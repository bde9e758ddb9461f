package dev.troupe.core.idempotent;

import dev.troupe.core.Wire;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.zip.CRC32;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;

/**
 * The event that records a keyed command. It follows the command's own events in the same write.
 *
 * @param checksum of the command's content
 * @param answer {@link Stored#NONE} if the reply comes later, in a second such event
 */
record FirstAnswer(RequestKey key, long checksum, Stored answer, Instant at) implements Wire {

  static FirstAnswer none(Keyed<?> command, Instant at) {
    var sum = new CRC32();
    sum.update(command.content().getBytes(StandardCharsets.UTF_8));
    return new FirstAnswer(command.key(), sum.getValue(), Stored.NONE, at);
  }

  FirstAnswer stampedAt(Instant time) {
    return new FirstAnswer(key, checksum, answer, time);
  }

  FirstAnswer with(Object value, Instant at, ActorSystem<?> system) {
    return new FirstAnswer(key, checksum, Stored.of(value, system), at);
  }

  /**
   * An object in its Pekko serialization.
   *
   * @param serializer the serializer's identifier
   */
  record Stored(int serializer, String manifest, byte[] bytes) {

    static final Stored NONE = new Stored(0, "", new byte[0]);

    /**
     * @throws IllegalStateException if the value has no serializer
     */
    static Stored of(Object value, ActorSystem<?> system) {
      var serialization = SerializationExtension.get(system);
      var bytes = serialization.serialize(value);
      if (bytes.isFailure()) {
        throw new IllegalStateException(
            "%s cannot be persisted because it has no serializer: let it implement Wire, or bind it to a serializer (pekko.actor.serialization-bindings)"
                .formatted(value.getClass().getName()),
            bytes.failed().get());
      }
      var serializer = serialization.findSerializerFor(value);
      return new Stored(
          serializer.identifier(), Serializers.manifestFor(serializer, value), bytes.get());
    }

    boolean isNone() {
      return serializer == 0;
    }

    Object value(ActorSystem<?> system) {
      return SerializationExtension.get(system).deserialize(bytes, serializer, manifest).get();
    }
  }

  /**
   * A snapshot of the wrapped actor together with the cached replies.
   *
   * @param state the output of the wrapped actor's snapshot adapter
   */
  record Snapshot(Stored state, List<FirstAnswer> answers, List<RequestKey> floors)
      implements Wire {}
}
