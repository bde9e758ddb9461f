package dev.troupe.journal.store;

import dev.troupe.log.storage.UnusableDataException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * An event as the journals store it, with its payload left as bytes, so that no ActorSystem or
 * serializer is needed.
 *
 * <p>Event format, version 1 (big-endian): version (1 byte), event adapter manifest (text), writer
 * id (text), timestamp (8), payload (object), metadata flag (1), metadata (object); and, only if
 * the event has tags, their count (4) and the sorted tags (text each). An object is a serializer id
 * (4), a manifest (text) and bytes. Texts and bytes are preceded by their length (4). The enclosing
 * record holds the persistence id and the sequence number.
 *
 * <p>Tags come last, so that a build without tag support can still read the event.
 *
 * @param manifest the event adapter's manifest
 * @param writer the id of the writer's incarnation
 * @param timestamp when it was written, in milliseconds since 1970
 * @param tags sorted
 */
@API(status = API.Status.INTERNAL)
public record StoredEvent(
    String manifest,
    String writer,
    long timestamp,
    Content payload,
    Optional<Content> metadata,
    List<String> tags) {

  public static final int VERSION = 1;

  /** A serialized object, and what its serializer needs to read it. */
  public record Content(int serializerId, String manifest, byte[] bytes) {
    public static Content read(ByteBuffer source) {
      return new Content(source.getInt(), ByteSink.text(source), ByteSink.bytes(source));
    }

    public void put(ByteSink sink) {
      sink.putInt(serializerId).putText(manifest).putBytes(bytes);
    }

    /** Returns the bytes as text if they are UTF-8 without control characters. */
    public Optional<String> text() {
      try {
        String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        boolean isPlain = text.chars().noneMatch(c -> c < ' ' && "\t\n\r".indexOf(c) < 0);
        return isPlain ? Optional.of(text) : Optional.empty();
      } catch (CharacterCodingException binary) {
        return Optional.empty();
      }
    }
  }

  public StoredEvent {
    tags = List.copyOf(tags.size() < 2 ? tags : new TreeSet<>(tags));
  }

  /** Reads the event. */
  public static StoredEvent decode(byte[] bytes) throws IOException {
    ByteBuffer source = ByteBuffer.wrap(bytes);
    try {
      int version = source.get();
      if (version != VERSION) {
        throw new UnusableDataException(
            "an event has format version %d, this build reads version %d: use the build that wrote it"
                .formatted(version, VERSION));
      }
      return read(source);
    } catch (BufferUnderflowException noEvent) {
      throw new UnusableDataException(
          "a record of the log cannot be decoded as a journal event: check that the folder belongs to an event journal",
          noEvent);
    }
  }

  /** Reads the fields that follow the version. */
  public static StoredEvent read(ByteBuffer source) {
    String manifest = ByteSink.text(source);
    String writer = ByteSink.text(source);
    long timestamp = source.getLong();
    Content payload = Content.read(source);
    var metadata = Optional.ofNullable(source.get() == 0 ? null : Content.read(source));
    return new StoredEvent(manifest, writer, timestamp, payload, metadata, readTags(source));
  }

  /** Reads the last field. */
  public static List<String> readTags(ByteBuffer source) {
    List<String> tags = new ArrayList<>();
    for (int left = source.hasRemaining() ? source.getInt() : 0; left > 0; left--) {
      tags.add(ByteSink.text(source));
    }
    return tags;
  }

  /** The bytes that the journal keeps. */
  public byte[] encode() {
    ByteSink sink = new ByteSink().putByte(VERSION);
    sink.putText(manifest).putText(writer).putLong(timestamp);
    payload.put(sink);
    sink.putByte(metadata.isPresent() ? 1 : 0);
    metadata.ifPresent(content -> content.put(sink));
    if (!tags.isEmpty()) {
      sink.putInt(tags.size());
      tags.forEach(sink::putText);
    }
    return sink.toArray();
  }
}
