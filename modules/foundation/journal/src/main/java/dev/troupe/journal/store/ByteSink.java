package dev.troupe.journal.store;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** A growing buffer with the encodings that the journal's formats use. Not thread-safe. */
@API(status = API.Status.INTERNAL)
public final class ByteSink {

  private static final int PART_BYTES = 1 << 20;

  private final Consumer<ByteBuffer> parts;
  private final int partBytes;
  private ByteBuffer buffer = ByteBuffer.allocate(256);

  /** Creates a sink with one contiguous buffer. */
  public ByteSink() {
    this(part -> {}, Integer.MAX_VALUE);
  }

  /**
   * Creates a sink for large output.
   *
   * @param parts receives each filled part; {@link #bytes()} returns the last one
   */
  ByteSink(Consumer<ByteBuffer> parts) {
    this(parts, PART_BYTES);
  }

  private ByteSink(Consumer<ByteBuffer> parts, int partBytes) {
    this.parts = parts;
    this.partBytes = partBytes;
  }

  /** One byte. */
  public ByteSink putByte(int value) {
    reserve(1).put((byte) value);
    return this;
  }

  /** Four bytes, big-endian. */
  public ByteSink putInt(int value) {
    reserve(Integer.BYTES).putInt(value);
    return this;
  }

  /** Eight bytes, big-endian. */
  public ByteSink putLong(long value) {
    reserve(Long.BYTES).putLong(value);
    return this;
  }

  /**
   * One to ten bytes: seven bits each, lowest first; short for small numbers that are not negative.
   */
  public ByteSink putVarLong(long value) {
    long rest = value;
    reserve(10);
    while ((rest & ~0x7fL) != 0) {
      buffer.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    buffer.put((byte) rest);
    return this;
  }

  /** The length in four bytes, then the bytes. */
  public ByteSink putBytes(byte[] bytes) {
    reserve((long) Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
    return this;
  }

  /** Text in UTF-8, like {@link #putBytes}. */
  public ByteSink putText(String text) {
    return putBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns whether UTF-8 can represent the text, that is, whether it has no unpaired surrogate.
   */
  public static boolean isWellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))
          && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Rejects a name that {@link #putText} would turn into a different name.
   *
   * @param what the kind of name, for the error message
   * @throws IllegalArgumentException if it has an unpaired surrogate
   */
  public static void requireWellFormed(String what, String name) {
    if (!isWellFormed(name)) {
      throw new IllegalArgumentException(
          "the %s '%.100s' has an unpaired surrogate, which UTF-8 cannot store. Use valid Unicode"
              .formatted(what, name));
    }
  }

  /** Returns the bytes written so far, except the parts already passed on. */
  public ByteBuffer bytes() {
    return buffer.duplicate().flip();
  }

  /** Returns a copy of {@link #bytes()}. */
  public byte[] toArray() {
    return Arrays.copyOf(buffer.array(), buffer.position());
  }

  /** Reads what {@link #putVarLong} wrote. */
  public static long varLong(ByteBuffer source) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = source.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  /** Reads what {@link #putBytes} wrote. */
  public static byte[] bytes(ByteBuffer source) {
    int length = source.getInt();
    if (length < 0 || length > source.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    source.get(bytes);
    return bytes;
  }

  /** Reads what {@link #putText} wrote. */
  public static String text(ByteBuffer source) {
    return new String(bytes(source), StandardCharsets.UTF_8);
  }

  private ByteBuffer reserve(long bytes) {
    if (buffer.position() >= partBytes) {
      parts.accept(bytes());
      buffer = ByteBuffer.allocate(partBytes + 256);
    }
    if (bytes > buffer.remaining()) {
      long needed = buffer.position() + bytes;
      if (needed > Integer.MAX_VALUE - 8) {
        throw new IllegalArgumentException(
            "%d bytes are more than the %d that one record or file can hold"
                .formatted(needed, Integer.MAX_VALUE - 8));
      }
      int capacity =
          (int) Math.min(Integer.MAX_VALUE - 8, Math.max(needed, 2L * buffer.capacity()));
      buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
    }
    return buffer;
  }
}
