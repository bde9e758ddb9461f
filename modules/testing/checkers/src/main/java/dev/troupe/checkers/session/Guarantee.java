package dev.troupe.checkers.session;

import dev.troupe.checkers.register.Access;
import java.util.Locale;

/**
 * The session guarantees. Each says of two calls in a session that the later one does not read or
 * write an older version.
 */
public enum Guarantee {
  /** A read returns the session's earlier write, or a newer version. Terry et al., §3.1. */
  READ_YOUR_WRITES(true, false),
  /**
   * A read returns the version that the session read before, or a newer one. Terry et al., §3.2.
   */
  MONOTONIC_READS(false, false),
  /** A write is ordered after the session's earlier writes. Terry et al., §3.4. */
  MONOTONIC_WRITES(true, true),
  /** A write is ordered after the writes that the session has read. Terry et al., §3.3. */
  WRITES_FOLLOW_READS(false, true);

  private final boolean pastIsWrite;
  private final boolean nextIsWrite;

  Guarantee(boolean pastIsWrite, boolean nextIsWrite) {
    this.pastIsWrite = pastIsWrite;
    this.nextIsWrite = nextIsWrite;
  }

  /** Returns the name used in files, such as {@code read-your-writes}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether this access constrains the session's later calls. */
  boolean obliges(Access past) {
    return past.write() == pastIsWrite;
  }

  /** Returns whether this guarantee applies to such an access. */
  boolean concerns(Access next) {
    return next.write() == nextIsWrite;
  }
}
