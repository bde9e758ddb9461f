package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.transactions.offsets.Cursor;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects that the writer on this node neither commits nor is known to be up to date. It counts
 * checks rather than time, so a pause of the node is no stall. Thread-safe.
 */
final class Stall {
  private static final int CHECKS = 3;
  static final Duration AFTER = Cursor.RELEASE_INTERVAL.multipliedBy(CHECKS);
  private static final String WAITING = "it waits for its projection, its database or the journal";

  private int checks;
  private String cause = WAITING;

  synchronized void progressed() {
    checks = 0;
    cause = WAITING;
  }

  synchronized void failed(Throwable failure) {
    cause = FailureReporter.reason(failure);
  }

  /** Returns why the writer has failed since its last progress. */
  synchronized Optional<String> lastFailure() {
    return Optional.of(cause).filter(it -> !it.equals(WAITING));
  }

  /** Call this once per {@link Cursor#RELEASE_INTERVAL}. */
  synchronized Optional<String> check() {
    checks++;
    return reason();
  }

  synchronized Optional<String> reason() {
    return checks <= CHECKS
        ? Optional.empty()
        : Optional.of(
            "no progress for %d s: %s"
                .formatted((checks - 1) * Cursor.RELEASE_INTERVAL.toSeconds(), cause));
  }
}
