package dev.troupe.journal.tools;

import dev.troupe.journal.store.ByteSink;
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
 * An event in the format of {@link dev.troupe.journal.EventCodec}, with its payload left as bytes,
 * so that no ActorSystem or serializer is needed.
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

  private static final int VERSION = 1;

  /** A serialized object, and what its serializer needs to read it. */
  public record Content(int serializerId, String manifest, byte[] bytes) {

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
    tags = List.copyOf(new TreeSet<>(tags));
  }

  /** Reads the event. */
  public static StoredEvent decode(byte[] bytes) throws IOException {
    ByteBuffer source = ByteBuffer.wrap(bytes);
    try {
      int version = source.get();
      if (version != VERSION) {
        throw new IOException(
            "an event has format version %d, this build reads version %d: use the build that wrote it"
                .formatted(version, VERSION));
      }
      String manifest = ByteSink.text(source);
      String writer = ByteSink.text(source);
      long timestamp = source.getLong();
      Content payload = content(source);
      Optional<Content> metadata =
          source.get() == 0 ? Optional.empty() : Optional.of(content(source));
      List<String> tags = new ArrayList<>();
      for (int left = source.hasRemaining() ? source.getInt() : 0; left > 0; left--) {
        tags.add(ByteSink.text(source));
      }
      return new StoredEvent(manifest, writer, timestamp, payload, metadata, tags);
    } catch (BufferUnderflowException | NegativeArraySizeException noEvent) {
      throw new IOException(
          "a record of the log cannot be decoded as a journal event: check that the folder belongs to an event journal",
          noEvent);
    }
  }

  /** The bytes that the journal keeps. */
  public byte[] encode() {
    ByteSink sink = new ByteSink().putByte(VERSION);
    sink.putText(manifest).putText(writer).putLong(timestamp);
    put(sink, payload);
    sink.putByte(metadata.isPresent() ? 1 : 0);
    metadata.ifPresent(content -> put(sink, content));
    if (!tags.isEmpty()) {
      sink.putInt(tags.size());
      tags.forEach(sink::putText);
    }
    ByteBuffer bytes = sink.bytes();
    byte[] array = new byte[bytes.remaining()];
    bytes.get(array);
    return array;
  }

  private static Content content(ByteBuffer source) {
    return new Content(source.getInt(), ByteSink.text(source), ByteSink.bytes(source));
  }

  private static void put(ByteSink sink, Content content) {
    sink.putInt(content.serializerId()).putText(content.manifest()).putBytes(content.bytes());
  }
}
