package dev.troupe.scenarios.gossip.checkers;

import java.util.Locale;

/** The times of the default settings, in microseconds. */
final class Times {

  /** Ten periods of 500 ms: twice what a thousand members need, in theory and as measured. */
  static final long ARRIVES = 5_000_000;

  /** How long an accusation counts, plus time for the verdict to spread. */
  static final long HELD_AGAINST = 40_000_000;

  /**
   * A shorter total fault within that time causes no verdict, because the member can still refute.
   */
  static final long TOLERATED = 3_000_000;

  private Times() {}

  static String seconds(long micros) {
    return String.format(Locale.ROOT, "%.3f s", micros / 1e6);
  }
}
