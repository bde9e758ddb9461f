package dev.troupe.scenarios.heartbeat.checkers;

import java.util.Locale;

/** The guarantees of the default heartbeat profile, in microseconds. */
final class DetectorBounds {

  /**
   * The longest time between two heartbeats of a running node, including normal network latency.
   */
  static final long BEAT = 600_000;

  /** The detection times apply to links with up to this latency. */
  static final long DISTANT = 150_000;

  /** A silence up to this causes no suspicion. */
  static final long ACCEPTABLE = 1_000_000;

  /**
   * A silence up to this causes no failure verdict: the acceptable pause, a suspect's time to
   * respond, and one heartbeat interval.
   */
  static final long TOLERATED = 4_000_000;

  /**
   * An observer may not notice a shorter pause of its own, and may decide before it reads its
   * messages.
   */
  static final long UNNOTICED = 1_000_000;

  /** All nodes suspect a crashed peer within this time. */
  static final long SUSPECTED = 3_000_000;

  /** All nodes declare a crashed peer failed within this time. */
  static final long FAILED = 6_000_000;

  /** At most {@link #maxFailures} peers are declared failed within this time. */
  static final long WINDOW = 60_000_000;

  /**
   * The time until a healed fault has no effect any more, except on learned heartbeat intervals.
   */
  static final long CALM = 5_000_000;

  private DetectorBounds() {}

  /** Returns the eviction cap for this number of peers. */
  static int maxFailures(int peers) {
    return Math.max(1, peers / 2);
  }

  static String seconds(long micros) {
    return String.format(Locale.ROOT, "%.2f s", micros / 1e6);
  }
}
