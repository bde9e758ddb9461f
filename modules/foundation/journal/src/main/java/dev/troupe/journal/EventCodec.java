package dev.troupe.journal;

import static dev.troupe.journal.store.StoredEvent.VERSION;

import dev.troupe.journal.store.ByteSink;
import dev.troupe.journal.store.StoredEvent;
import dev.troupe.journal.store.StoredEvent.Content;
import java.nio.ByteBuffer;
import java.util.List;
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
import scala.jdk.javaapi.OptionConverters;

/** Encodes events and snapshots with the ActorSystem's serializers; see {@link StoredEvent}. */
@API(status = API.Status.INTERNAL)
public final class EventCodec {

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
    Object payload = event.payload();
    List<String> tags = List.of();
    if (payload instanceof Tagged tagged) {
      payload = tagged.payload();
      tags = CollectionConverters.asJava(tagged.tags().toList());
    }
    var metadata = OptionConverters.toJava(event.metadata());
    tags.forEach(tag -> ByteSink.requireWellFormed("tag", tag));
    return new StoredEvent(
            event.manifest(),
            event.writerUuid(),
            event.timestamp(),
            serialize(payload),
            metadata.map(this::serialize),
            tags)
        .encode();
  }

  /** Decodes an event, without its tags. */
  public PersistentRepr decode(String persistenceId, long sequenceNr, byte[] bytes) {
    var stored = StoredEvent.read(known(persistenceId, sequenceNr, bytes));
    var event = event(persistenceId, sequenceNr, stored, deserialize(stored.payload()));
    return stored.metadata().map(it -> event.withMetadata(deserialize(it))).orElse(event);
  }

  private static PersistentRepr event(String id, long sequenceNr, StoredEvent it, Object payload) {
    return PersistentRepr.apply(
            payload, sequenceNr, id, it.manifest(), false, ActorRef.noSender(), it.writer())
        .withTimestamp(it.timestamp());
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
    return StoredEvent.readTags(source);
  }

  /** Like {@link #decode}, but the payload is {@link Unreadable} if deserializing it fails. */
  public PersistentRepr decodeOfAnyBuild(String persistenceId, long sequenceNr, byte[] bytes) {
    try {
      return decode(persistenceId, sequenceNr, bytes);
    } catch (Exception e) { // serializers throw checked exceptions without declaring them
      var stored = StoredEvent.read(known(persistenceId, sequenceNr, bytes));
      return event(persistenceId, sequenceNr, stored, new Unreadable(bytes, e));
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
    serialize(object).put(sink);
  }

  private Content serialize(Object object) {
    // `serialize` and `deserialize` set the system's address around the call, so that references to
    // its actors become complete.
    byte[] bytes = serialization.serialize(object).get();
    Serializer serializer = serialization.findSerializerFor(object);
    return new Content(serializer.identifier(), Serializers.manifestFor(serializer, object), bytes);
  }

  /** Reads what {@link #putObject} wrote. */
  public Object object(ByteBuffer source) {
    return deserialize(Content.read(source));
  }

  private Object deserialize(Content it) {
    return serialization.deserialize(it.bytes(), it.serializerId(), it.manifest()).get();
  }
}
