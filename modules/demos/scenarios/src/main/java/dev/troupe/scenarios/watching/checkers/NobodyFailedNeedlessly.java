package dev.troupe.scenarios.watching.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.history.History;

/**
 * Checks that a peer is declared failed only if its observer may have received nothing for longer
 * than the tolerated 4 s, because the peer was down, paused, isolated or slow. A pause of the
 * observer does not count, unless it was too short to be noticed.
 *
 * <p>Unknown if no node was queried.
 */
public final class NobodyFailedNeedlessly implements Checker {
  public static final String NAME = "nobody-failed-needlessly";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CheckResult check(History history) {
    return new UnjustifiedVerdicts(NAME, Change::isFailure, DetectorBounds.TOLERATED)
        .check(history);
  }
}
