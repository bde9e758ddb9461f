package dev.troupe.text;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Optional;

/** Guesses the encoding of bytes that are not UTF-8. */
final class Encodings {

  /** The number of leading bytes that are inspected. */
  static final int HEAD = 64;

  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private Encodings() {}

  /** Returns the encoding that the leading bytes indicate, if it is certainly not UTF-8. */
  static Optional<String> other(ByteBuffer head) {
    int at = head.position();
    int count = Math.min(HEAD, head.remaining());
    if (starts(head, 0xff, 0xfe, 0, 0) || starts(head, 0, 0, 0xfe, 0xff)) {
      return Optional.of("UTF-32");
    }
    if (starts(head, 0xff, 0xfe) || starts(head, 0xfe, 0xff)) {
      return Optional.of("UTF-16");
    }
    if (starts(head, 0x1f, 0x8b)) {
      return Optional.of("gzip");
    }
    int zeros = 0;
    for (int i = 0; i < count; i++) {
      if (head.get(at + i) == 0) {
        zeros++;
      }
    }
    // A Latin letter has one zero byte in UTF-16, three in UTF-32, and none in UTF-8.
    return count < 2 || zeros * 3 < count
        ? Optional.empty()
        : Optional.of(zeros * 5 > count * 3 ? "UTF-32" : "UTF-16");
  }

  /** Returns whether the buffer continues with these bytes. */
  static boolean starts(ByteBuffer head, int... bytes) {
    if (head.remaining() < bytes.length) {
      return false;
    }
    for (int i = 0; i < bytes.length; i++) {
      if ((head.get(head.position() + i) & 0xff) != bytes[i]) {
        return false;
      }
    }
    return true;
  }

  /** Describes the byte at which decoding failed, and the character that it probably stands for. */
  static String fault(ByteBuffer bytes) {
    int first = bytes.get(bytes.position()) & 0xff;
    String letter = WINDOWS.decode(ByteBuffer.wrap(new byte[] {(byte) first})).toString();
    boolean isMeant = Character.isLetterOrDigit(letter.charAt(0)) || "€„“”–—’‘…".contains(letter);
    return "byte 0x%02X is not UTF-8%s"
        .formatted(
            first, isMeant ? ", but '" + letter + "' in Windows-1252 (\"ANSI\", Latin-1)" : "");
  }

  static String saveAs(String encoding) {
    return encoding.equals("gzip")
        ? "it is compressed (gzip). Unpack it first"
        : "it is " + encoding + ", not UTF-8. Save it as UTF-8";
  }
}
