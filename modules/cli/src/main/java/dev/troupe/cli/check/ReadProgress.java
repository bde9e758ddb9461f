package dev.troupe.cli.check;

import dev.troupe.cli.support.Memory;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;

/**
 * Tracks the progress of reading a large input. It extrapolates the memory used so far, so that an
 * input that cannot fit is rejected early.
 */
final class ReadProgress extends FilterInputStream {

  private static final long BETWEEN_LOOKS = 4 << 20;

  /** The fraction of the heap that must be in use before the estimate is reliable. */
  private static final double ENOUGH_TO_TELL = 0.15;

  /** The memory needed to check a history, relative to holding it. */
  private static final double CHECKING_OVERHEAD = 1.25;

  private final String name;
  private final OptionalLong size;
  private volatile long taken;
  private long nextLook = BETWEEN_LOOKS;

  /**
   * @param name the input's name in messages
   * @param size in bytes; empty if unknown, as for a pipe
   */
  ReadProgress(InputStream in, String name, OptionalLong size) {
    super(in);
    this.name = name;
    this.size = size;
  }

  /** Returns a text such as {@code reading big.edn, 34 %}. Thread-safe. */
  String progress() {
    return size.isPresent() && size.getAsLong() > 0
        ? "reading %s, %d %%".formatted(name, 100 * taken / size.getAsLong())
        : "reading %s, %,d MB".formatted(name, taken >> 20);
  }

  @Override
  public int read() throws IOException {
    int one = super.read();
    count(one < 0 ? 0 : 1);
    return one;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    int read = super.read(to, offset, length);
    count(Math.max(read, 0));
    return read;
  }

  private void count(int read) {
    taken += read;
    if (taken >= nextLook) {
      nextLook = taken + BETWEEN_LOOKS;
      look(Memory.held(), Memory.maxBytes());
    }
  }

  /**
   * Rejects an input that will not fit in memory.
   *
   * @throws Memory.TooLittleException with the remedy
   */
  void look(long held, long max) {
    if (size.isPresent() && held > ENOUGH_TO_TELL * max) {
      double needed = CHECKING_OVERHEAD * held * size.getAsLong() / taken;
      if (needed > max) {
        throw new Memory.TooLittleException(
            "%s needs some %d MB of memory. %s"
                .formatted(name, (long) needed >> 20, Memory.remedy((long) needed)));
      }
    }
  }
}
