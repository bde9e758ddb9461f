package dev.troupe.time.hybrid;

import java.time.Instant;

/**
 * A timestamp that is close to wall-clock time and later than all its causes. It is packed into one
 * number, with 48 bits of milliseconds and a 16-bit logical counter. Packed values compare in the
 * same order as the timestamps.
 *
 * @param packed 0 or more
 */
public record HybridTime(long packed) implements Comparable<HybridTime> {

  private static final int LOGICAL_BITS = 16;

  /** The earliest timestamp. */
  public static final HybridTime ZERO = new HybridTime(0);

  /**
   * @throws IllegalArgumentException if {@code packed} is negative
   */
  public HybridTime {
    if (packed < 0) {
      throw new IllegalArgumentException("a hybrid time is 0 or more, not " + packed);
    }
  }

  /**
   * Returns the first timestamp in the millisecond of this instant. The events between 14:00 and
   * 15:00 are those from {@code first(14:00)}, inclusive, to {@code first(15:00)}, exclusive.
   */
  public static HybridTime first(Instant instant) {
    return ofMillis(instant.toEpochMilli());
  }

  /** Times before 1970 are clamped to the epoch. */
  private static HybridTime ofMillis(long millis) {
    return new HybridTime(Math.max(0, millis) << LOGICAL_BITS);
  }

  /**
   * Returns the timestamp of the next local event, given the current wall-clock time. If the
   * logical counter overflows, the next millisecond starts early.
   */
  public HybridTime next(Instant wall) {
    long now = ofMillis(wall.toEpochMilli()).packed;
    return new HybridTime(Math.max(Math.incrementExact(packed), now));
  }

  /**
   * Returns the timestamp for the receipt of a message that carries the timestamp {@code heard}.
   */
  public HybridTime next(HybridTime heard, Instant wall) {
    return (heard.packed > packed ? heard : this).next(wall);
  }

  /** Returns the physical part: the local wall-clock time, or a later time that was received. */
  public long millis() {
    return packed >>> LOGICAL_BITS;
  }

  /** Returns the logical counter, which is at least the number of its causes in the millisecond. */
  public int logical() {
    return (int) (packed & ((1 << LOGICAL_BITS) - 1));
  }

  public boolean isAfter(HybridTime other) {
    return packed > other.packed;
  }

  @Override
  public int compareTo(HybridTime other) {
    return Long.compare(packed, other.packed);
  }

  /** Returns a string such as {@code 2026-12-21T14:00:00.123Z+5}. */
  @Override
  public String toString() {
    return Instant.ofEpochMilli(millis()) + "+" + logical();
  }
}
