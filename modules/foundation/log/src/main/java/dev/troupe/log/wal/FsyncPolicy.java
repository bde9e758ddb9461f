package dev.troupe.log.wal;

import java.time.Duration;

/** Determines when a commit fsyncs. */
public sealed interface FsyncPolicy {

  /** Every commit fsyncs before it returns. The default. */
  record Always() implements FsyncPolicy {}

  /**
   * A commit fsyncs if this much time has passed since the last fsync. A power failure loses at
   * most the commits of one interval, provided that the caller commits at least that often, even
   * with nothing to write.
   */
  record Interval(Duration every) implements FsyncPolicy {
    public Interval {
      if (every.isNegative() || every.isZero()) {
        throw new IllegalArgumentException(
            "fsync interval is " + every + ", and must be more than zero");
      }
    }
  }

  /**
   * The operating system decides when to flush. Commits survive a process crash, but not a power
   * failure.
   */
  record Never() implements FsyncPolicy {}
}
