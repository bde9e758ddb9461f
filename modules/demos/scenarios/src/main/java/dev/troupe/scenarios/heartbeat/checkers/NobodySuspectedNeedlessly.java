package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.history.History;

/**
 * Checks that a healthy peer is suspected or failed only if its observer may have received nothing
 * for longer than the acceptable pause of 1 s. An observer must not blame peers for its own pause.
 *
 * <p>Unknown if no node was queried.
 */
public final class NobodySuspectedNeedlessly extends UnjustifiedVerdicts {

  @Override
  public CheckResult check(History history) {
    return check(history, Change::isSuspicion, DetectorBounds.ACCEPTABLE);
  }
}
