package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/**
 * Checks that a member is declared failed only if it was down, paused or had a faulty link for at
 * least 3 s of the last 40 s. That is how long accusations count, and a member has 5 s to refute
 * one.
 *
 * <p>Unknown if no node was queried.
 */
public final class NobodyFailedNeedlessly extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var seen = MembershipHistory.of(history);
    if (seen.nodes().isEmpty()) {
      return unknown("nothing to check: no node was asked for its view");
    }
    List<Change> failures = seen.changes().stream().filter(it -> it.memberView().isDown()).toList();
    var findings = findings();
    for (Change failure : failures) {
      long trouble =
          seen.reach()
              .faultyTime(
                  failure.memberView().member(), failure.at() - Times.HELD_AGAINST, failure.at());
      if (trouble < Times.TOLERATED) {
        findings.add("%s; it had been faulty for %s", failure, Times.seconds(trouble));
      }
    }
    return findings
        .ifBroken(
            "%d of %d failure verdicts were about a reachable member",
            findings.count(), failures.size())
        .elseHolds(
            seen.releases().size(),
            "%d times a member was seen as failed, each with a cause",
            failures.size());
  }
}
