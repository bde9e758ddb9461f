package dev.troupe.simulation.disk;

import java.util.Arrays;

/** A growable byte array. */
final class Bytes {

  private byte[] content;
  private int size;

  Bytes(byte[] content) {
    this.content = content.clone();
    this.size = content.length;
  }

  int size() {
    return size;
  }

  byte[] copy() {
    return Arrays.copyOf(content, size);
  }

  /** Returns the backing array; only the first {@link #size} bytes are valid. */
  byte[] array() {
    return content;
  }

  void append(byte[] more) {
    if (size + more.length > content.length) {
      content = Arrays.copyOf(content, Math.max(2 * content.length, size + more.length));
    }
    System.arraycopy(more, 0, content, size, more.length);
    size += more.length;
  }

  /** Overwrites existing bytes. */
  void write(int at, byte[] others) {
    System.arraycopy(others, 0, content, at, others.length);
  }

  /** Does nothing if the content is already shorter. */
  void truncate(int newSize) {
    size = Math.min(size, newSize);
  }

  void flip(int at, byte bits) {
    content[at] ^= bits;
  }
}
