package dev.troupe.journal;

import dev.troupe.journal.store.ByteSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Encodes events and snapshots with the ActorSystem's serializers.
 *
 * <p>Event format, version 1 (big-endian): version (1 byte), event adapter manifest (text), writer
 * id (text), timestamp (8), payload (object), metadata flag (1), metadata (object); and, only if
 * the event has tags, their count (4) and the sorted tags (text each). An object is a serializer id
 * (4), a manifest (text) and bytes. Texts and bytes are preceded by their length (4). The enclosing
 * record holds the persistence id and the sequence number.
 *
 * <p>Tags come last, so that a build without tag support can still read the event.
 */
@API(status = API.Status.INTERNAL)
public final class EventCodec {

  private static final int VERSION = 1;

  /**
   * Takes the place of a payload that this build cannot deserialize.
   *
   * @param encoded the whole event, for {@link #decode}
   */
  @API(status = API.Status.INTERNAL)
  public record Unreadable(byte[] encoded, Exception cause) {}

  private final Serialization serialization;

  /** Creates a codec that uses the serializers of this system. */
  public EventCodec(ExtendedActorSystem system) {
    this.serialization = SerializationExtension.get(system);
  }

  /**
   * Encodes an event, without its persistence id and sequence number.
   *
   * @throws IllegalArgumentException if a tag is not valid Unicode
   */
  public byte[] encode(PersistentRepr event) {
    ByteSink sink = new ByteSink().putByte(VERSION);
    sink.putText(event.manifest()).putText(event.writerUuid()).putLong(event.timestamp());
    Object payload = event.payload();
    putObject(sink, payload instanceof Tagged tagged ? tagged.payload() : payload);
    sink.putByte(event.metadata().isDefined() ? 1 : 0);
    if (event.metadata().isDefined()) {
      putObject(sink, event.metadata().get());
    }
    if (payload instanceof Tagged tagged && !tagged.tags().isEmpty()) {
      var tags = new TreeSet<>(CollectionConverters.asJava(tagged.tags()));
      sink.putInt(tags.size());
      tags.forEach(tag -> ByteSink.requireWellFormed("tag", tag));
      tags.forEach(sink::putText);
    }
    return toArray(sink);
  }

  /** Decodes an event, without its tags. */
  public PersistentRepr decode(String persistenceId, long sequenceNr, byte[] bytes) {
    ByteBuffer source = known(persistenceId, sequenceNr, bytes);
    String manifest = ByteSink.text(source);
    String writer = ByteSink.text(source);
    long timestamp = source.getLong();
    Object payload = object(source);
    PersistentRepr event =
        PersistentRepr.apply(
                payload, sequenceNr, persistenceId, manifest, false, ActorRef.noSender(), writer)
            .withTimestamp(timestamp);
    return source.get() == 0 ? event : event.withMetadata(object(source));
  }

  /** Returns the sorted tags of an encoded event, without deserializing its payload. */
  public static List<String> tags(String persistenceId, long sequenceNr, byte[] bytes) {
    known(persistenceId, sequenceNr, bytes);
    return tags(ByteBuffer.wrap(bytes));
  }

  /** Returns the tags of an encoded event; none if it has an unknown format version. */
  public static List<String> tags(ByteBuffer source) {
    if (source.get() != VERSION) {
      return List.of();
    }
    skip(source); // the adapter's manifest
    skip(source); // the writer
    source.getLong();
    skipObject(source);
    if (source.get() == 1) {
      skipObject(source);
    }
    List<String> tags = new ArrayList<>();
    for (int left = source.hasRemaining() ? source.getInt() : 0; left > 0; left--) {
      tags.add(ByteSink.text(source));
    }
    return tags;
  }

  /** Like {@link #decode}, but the payload is {@link Unreadable} if deserializing it fails. */
  public PersistentRepr decodeOfAnyBuild(String persistenceId, long sequenceNr, byte[] bytes) {
    try {
      return decode(persistenceId, sequenceNr, bytes);
    } catch (Exception e) { // serializers throw checked exceptions without declaring them
      ByteBuffer source = known(persistenceId, sequenceNr, bytes);
      String manifest = ByteSink.text(source);
      String writer = ByteSink.text(source);
      var payload = new Unreadable(bytes, e);
      return PersistentRepr.apply(
              payload, sequenceNr, persistenceId, manifest, false, ActorRef.noSender(), writer)
          .withTimestamp(source.getLong());
    }
  }

  private static void skipObject(ByteBuffer source) {
    source.getInt();
    skip(source);
    skip(source);
  }

  private static void skip(ByteBuffer source) {
    int length = source.getInt();
    source.position(source.position() + length);
  }

  /** Checks the version, and returns the bytes after it. */
  private static ByteBuffer known(String persistenceId, long sequenceNr, byte[] bytes) {
    ByteBuffer source = ByteBuffer.wrap(bytes);
    int version = source.get();
    if (version != VERSION) {
      throw new IllegalStateException(
          "event %d of %s has format version %d, this build reads version %d: use the build that wrote it"
              .formatted(sequenceNr, persistenceId, version, VERSION));
    }
    return source;
  }

  /** Writes an object with its serializer id and manifest. */
  public void putObject(ByteSink sink, Object object) {
    // `serialize` and `deserialize` set the system's address around the call, so that references to
    // its actors become complete.
    byte[] bytes = serialization.serialize(object).get();
    Serializer serializer = serialization.findSerializerFor(object);
    sink.putInt(serializer.identifier());
    sink.putText(Serializers.manifestFor(serializer, object)).putBytes(bytes);
  }

  /** Reads what {@link #putObject} wrote. */
  public Object object(ByteBuffer source) {
    int serializerId = source.getInt();
    String manifest = ByteSink.text(source);
    return serialization.deserialize(ByteSink.bytes(source), serializerId, manifest).get();
  }

  private static byte[] toArray(ByteSink sink) {
    ByteBuffer bytes = sink.bytes();
    byte[] array = new byte[bytes.remaining()];
    bytes.get(array);
    return array;
  }
}
