package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.history.History;

/**
 * Checks that a peer is declared failed only if its observer may have received nothing for longer
 * than the tolerated 4 s, because the peer was down, paused, isolated or slow. A pause of the
 * observer does not count, unless it was too short to be noticed.
 *
 * <p>Unknown if no node was queried.
 */
public final class NobodyFailedNeedlessly extends UnjustifiedVerdicts {

  @Override
  public CheckResult check(History history) {
    return check(history, Change::isFailure, DetectorBounds.TOLERATED);
  }
}
