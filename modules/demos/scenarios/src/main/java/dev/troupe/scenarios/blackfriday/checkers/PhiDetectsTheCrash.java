package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/** Checks that phi reaches its threshold on every other node within 15 s of a crash. */
public final class PhiDetectsTheCrash extends NamedChecker {

  /** That of the default heartbeat profile. Lost heartbeats can cause a suspicion below it. */
  public static final long THRESHOLD = 8;

  @Override
  public CheckResult check(History history) {
    var findings = findings();
    int checked = 0;
    for (Observation it : Observation.all(history)) {
      var suspicion = it.verdict(it.levels()).filter(level -> !level.text("to").equals("HEALTHY"));
      // After a suspicion below the threshold, phi is next recorded with the failure. An observer
      // that has lost other nodes too may withhold that.
      boolean isDue = suspicion.isPresent() ? it.allHadTime() : it.hadTime();
      if (suspicion.filter(level -> level.number("phi") >= THRESHOLD).isPresent()) {
        checked++;
      } else if (isDue) {
        findings.add(
            "%s did not reach a phi of 8 for %s within 15 s of its crash",
            it.observer(), it.node());
      } else {
        findings.skip(1, Observation.INTERRUPTED);
      }
    }
    return findings.elseHolds(checked, "%d observers suspected the crashed node", checked);
  }
}
