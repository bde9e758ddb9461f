package dev.troupe.simulation.kernel;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The SHA-256 of a trace. Every record has a fixed or explicit length, so different traces have
 * different encodings.
 */
final class TraceDigest {

  /** Written in the place of a time, which is never negative. */
  private static final long DEFINITION = -1;

  /** Written in the place of a label's number. */
  private static final int PLAIN_TEXT = -1;

  private static final int LONGEST_RECORD = 64;

  private final MessageDigest digest;
  private final ByteBuffer buffer = ByteBuffer.allocate(16 * 1024);

  TraceDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java has SHA-256", impossible);
    }
  }

  /** Adds the text of the next label. */
  void define(String text) {
    ensureCapacity();
    buffer.putLong(DEFINITION);
    plain(text);
  }

  /** Adds the fixed part of an entry. Two texts must follow. */
  void begin(long nanos, int kind, int what) {
    ensureCapacity();
    buffer.putLong(nanos).putInt(kind).putInt(what);
  }

  void text(CharSequence text) {
    if (text instanceof Label label) {
      ensureCapacity();
      buffer.putInt(label.number());
    } else {
      ensureCapacity();
      buffer.putInt(PLAIN_TEXT);
      plain(text.toString());
    }
  }

  private void plain(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    buffer.putInt(bytes.length);
    if (buffer.remaining() < bytes.length) {
      drain();
    }
    if (bytes.length <= buffer.capacity()) {
      buffer.put(bytes);
    } else {
      digest.update(bytes);
    }
  }

  private void ensureCapacity() {
    if (buffer.remaining() < LONGEST_RECORD) {
      drain();
    }
  }

  private void drain() {
    digest.update(buffer.flip());
    buffer.clear();
  }

  String hash() {
    drain();
    try {
      return HexFormat.of().formatHex(((MessageDigest) digest.clone()).digest());
    } catch (CloneNotSupportedException impossible) {
      throw new IllegalStateException("the JDK's SHA-256 can be cloned", impossible);
    }
  }
}
