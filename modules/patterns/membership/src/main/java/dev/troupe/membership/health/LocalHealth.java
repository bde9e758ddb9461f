package dev.troupe.membership.health;

/**
 * Tracks this node's own health: its pauses, and a score that rises with each sign of trouble and
 * falls with each healthy round (Lifeguard, §IV.A).
 */
final class LocalHealth {

  private final HealthSettings settings;
  private long seen;
  private boolean late;
  private int score;

  LocalHealth(HealthSettings settings, long now) {
    this.settings = settings;
    this.seen = now;
  }

  /**
   * Detects a local pause. Call it first for every event, because after a pause a message may be
   * processed before the overdue timer.
   *
   * @return the length of the pause in nanoseconds, or 0 if there was none
   */
  long look(long now) {
    long gap = now - seen;
    seen = now;
    return gap > settings.checkInterval().plus(settings.ownPause()).toNanos() ? gap : 0;
  }

  /** Records that a check ran this much later than planned. */
  void checked(long nanosLate) {
    late |= nanosLate > settings.checkInterval().toNanos();
  }

  /**
   * Updates the score after a round of heartbeats.
   *
   * @param unheard whether most live peers have failed to echo this node's heartbeats
   */
  void round(boolean unheard) {
    score =
        late || unheard ? Math.min(score + 1, settings.maxPatience() - 1) : Math.max(score - 1, 0);
    late = false;
  }

  /** Returns the timeout multiplier, which is 1 for a healthy node. */
  int timeoutMultiplier() {
    return 1 + score;
  }
}
