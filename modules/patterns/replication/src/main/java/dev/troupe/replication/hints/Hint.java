package dev.troupe.replication.hints;

import dev.troupe.replication.store.Content;
import dev.troupe.time.version.Siblings;
import java.time.Duration;
import java.time.Instant;

/**
 * A write that a replica missed.
 *
 * @param state all versions of the key on the replica that took the write. Replay merges them, so a
 *     late hint cannot undo a newer write or delete
 * @param at when the hint was first stored, by the wall clock of the node that stored it
 */
public record Hint(String key, Siblings<Content> state, Instant at) {

  private static final int OVERHEAD_BYTES = 100;

  /**
   * Returns whether a hint stored at this time is outside the window. One dated more than a window
   * into the future is too: some clock was wrong, so its age is unknown.
   */
  static boolean isExpired(Instant at, Instant now, Duration window) {
    return Duration.between(at, now).abs().compareTo(window) > 0;
  }

  /** Returns the approximate size on disk and in a message. */
  long bytes() {
    return OVERHEAD_BYTES
        + key.length()
        + state.values().stream()
            .mapToLong(content -> content.value().map(b -> b.length()).orElse(0) + 64L)
            .sum();
  }
}
