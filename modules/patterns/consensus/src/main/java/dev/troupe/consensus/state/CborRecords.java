package dev.troupe.consensus.state;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.troupe.core.Cbor;
import dev.troupe.core.MapEntries;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Serializes records as CBOR: {@code Lock.Acquire} becomes {@code ["lock.acquire", {its fields}]}.
 * Fields must therefore never be renamed, and classes only with {@link StoredAs}. An older build
 * ignores a new field. In older data a new field is 0, false or an empty {@code Optional}. It
 * cannot be a string, because null values are rejected.
 */
@API(status = API.Status.INTERNAL)
public final class CborRecords {

  /** Keeps the stored name of a record that was renamed. */
  @Retention(RetentionPolicy.RUNTIME)
  public @interface StoredAs {
    String value();
  }

  /** A record of a newer build. */
  public static final class UnknownRecordException extends IllegalArgumentException {
    UnknownRecordException(String name) {
      super(name + " is not known to this build: use the one that wrote it");
    }
  }

  static final int VERSION = 1;

  static final ObjectMapper CBOR = mapper().build();

  /** Writes maps as {@link MapEntries}. */
  public static final ObjectMapper WITH_ENTRIES =
      mapper()
          .addModule(new SimpleModule().setSerializerModifier(new MapEntries.Writing()))
          .build();

  /** Returns the configuration of {@link #CBOR}. */
  public static CBORMapper.Builder mapper() {
    return CBORMapper.builder(Cbor.factory())
        .addModule(new Jdk8Module())
        .addModule(new JavaTimeModule())
        .addModule(new PersistentMaps())
        .addModule(
            new SimpleModule("read-entries").setDeserializerModifier(new MapEntries.Reading()))
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
  }

  /** Cached, because computing a name takes longer than writing its record. */
  private static final ClassValue<String> NAMES =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          StoredAs renamed = type.getAnnotation(StoredAs.class);
          return renamed != null
              ? renamed.value()
              : kebab(type.getEnclosingClass()) + "." + kebab(type);
        }
      };

  /** Cached, because resolving a type takes a fifth of the time of reading a small record. */
  private static final ClassValue<ObjectReader> READERS =
      new ClassValue<>() {
        @Override
        protected ObjectReader computeValue(Class<?> type) {
          return CBOR.readerFor(type);
        }
      };

  private final Map<String, Class<?>> records = new TreeMap<>();

  /**
   * @param protocols the classes whose nested records are serialized
   */
  public CborRecords(Class<?>... protocols) {
    for (Class<?> protocol : protocols) {
      for (Class<?> member : protocol.getDeclaredClasses()) {
        if (member.isRecord()) {
          records.put(name(member), member);
        }
      }
    }
  }

  /** Returns the stored name of a record, such as {@code lock.acquire}. */
  static String name(Class<?> type) {
    return NAMES.get(type);
  }

  private static String kebab(Class<?> type) {
    return type.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  /**
   * @throws IllegalArgumentException if the message belongs to no protocol or cannot be encoded
   */
  public byte[] bytes(Object message) {
    return bytesWithin(message, Integer.MAX_VALUE).orElseThrow();
  }

  /** Encodes a message, but stops and returns empty once it exceeds {@code maxBytes}. */
  Optional<byte[]> bytesWithin(Object message, int maxBytes) {
    String name = name(message.getClass());
    if (records.get(name) != message.getClass()) {
      throw new IllegalArgumentException(
          message.getClass() + " belongs to none of the group's protocols");
    }
    var bytes = new BoundedBuffer(maxBytes);
    try (JsonGenerator to = CBOR.createGenerator(bytes)) {
      bytes.write(VERSION);
      to.writeStartArray();
      to.writeString(name);
      CBOR.writeValue(to, message);
      to.writeEndArray();
    } catch (IOException e) {
      if (!bytes.overflowed) {
        throw new IllegalArgumentException(name + " cannot be encoded: " + e.getMessage(), e);
      }
    }
    return bytes.overflowed ? Optional.empty() : Optional.of(bytes.buffer.toByteArray());
  }

  private static final class BoundedBuffer extends OutputStream {

    final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    boolean overflowed;
    private final int maxBytes;

    BoundedBuffer(int maxBytes) {
      this.maxBytes = maxBytes;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      overflowed |= length > maxBytes - buffer.size();
      if (overflowed) {
        throw new IOException("more than " + maxBytes + " bytes");
      }
      buffer.write(bytes, offset, length);
    }
  }

  /**
   * @throws RuntimeException if this build cannot decode the bytes
   */
  public Object message(byte[] bytes) {
    check(bytes.length == 0 ? -1 : bytes[0]);
    try (JsonParser from = CBOR.createParser(bytes, 1, bytes.length - 1)) {
      from.nextToken();
      String name = from.nextTextValue();
      Class<?> type = name == null ? null : records.get(name);
      if (type == null) {
        throw new UnknownRecordException(name);
      }
      from.nextToken();
      return READERS.get(type).readValue(from);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot be read: " + e.getMessage(), e);
    }
  }

  static void check(int version) {
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "format %d, this build reads %d: use the one that wrote it".formatted(version, VERSION));
    }
  }
}
