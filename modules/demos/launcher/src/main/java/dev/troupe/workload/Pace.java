package dev.troupe.workload;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps the turns that confirm a pass from failing an application that sustains only its workload's
 * own rate. Faster turns must not overlap, and the work that they leave gets the time that they
 * have saved.
 */
final class Pace {
  private final Supplier<Instant> clock;
  private final Duration ownInterval;
  private Instant settlingBegan = Instant.EPOCH;

  /** The time to settle counts from here. */
  private Instant settlingRestarted = Instant.EPOCH;

  private Instant lastTurnBegan = Instant.EPOCH;

  /** When the turns so far would have ended at the workload's own rate. */
  private Instant endAtOwnRate = Instant.EPOCH;

  Pace(Supplier<Instant> clock, Duration ownInterval) {
    this.clock = clock;
    this.ownInterval = ownInterval;
  }

  void settlingBegan() {
    settlingBegan = clock.get();
    settlingRestarted = settlingBegan;
  }

  void firstAuditPassed() {
    settlingRestarted = clock.get();
    endAtOwnRate = settlingRestarted;
  }

  boolean allowsOverlap() {
    return !clock.get().isBefore(lastTurnBegan.plus(ownInterval));
  }

  void turnBegan(boolean isProgress) {
    lastTurnBegan = clock.get();
    endAtOwnRate = endAtOwnRate.plus(ownInterval);
    if (isProgress) {
      settlingRestarted = lastTurnBegan;
    }
  }

  void turnsEnded() {
    settlingRestarted = Collections.max(List.of(clock.get(), endAtOwnRate));
  }

  Duration extraTime() {
    return Duration.between(settlingBegan, settlingRestarted);
  }
}
