package dev.troupe.checkers.session;

import dev.troupe.checkers.register.Access;

/**
 * The session guarantees. Each says of two calls in a session that the later one does not read or
 * write an older version.
 */
public enum Guarantee {
  /** A read returns the session's earlier write, or a newer version. Terry et al., §3.1. */
  READ_YOUR_WRITES("read-your-writes", true, false),
  /**
   * A read returns the version that the session read before, or a newer one. Terry et al., §3.2.
   */
  MONOTONIC_READS("monotonic-reads", false, false),
  /** A write is ordered after the session's earlier writes. Terry et al., §3.4. */
  MONOTONIC_WRITES("monotonic-writes", true, true),
  /** A write is ordered after the writes that the session has read. Terry et al., §3.3. */
  WRITES_FOLLOW_READS("writes-follow-reads", false, true);

  private final String label;
  private final boolean pastIsWrite;
  private final boolean nextIsWrite;

  Guarantee(String label, boolean pastIsWrite, boolean nextIsWrite) {
    this.label = label;
    this.pastIsWrite = pastIsWrite;
    this.nextIsWrite = nextIsWrite;
  }

  /** Returns the name used in files, such as {@code read-your-writes}. */
  public String label() {
    return label;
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
