package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/** Checks that phi reaches its threshold on every other node within 15 s of a crash. */
public final class PhiDetectsTheCrash extends NamedChecker {

  /** That of the default heartbeat profile. Lost heartbeats can cause a suspicion below it. */
  private static final long THRESHOLD = 8;

  @Override
  public CheckResult check(History history) {
    var findings = findings();
    int checked = 0;
    for (Crash crash : Crash.isolated(history, findings)) {
      for (String observer : crash.observers()) {
        checked++;
        if (crash
            .whenDue(crash.levels(observer))
            .filter(PhiDetectsTheCrash::isDetection)
            .isEmpty()) {
          findings.add(
              "%s did not reach a phi of 8 for %s within 15 s of its crash",
              observer, crash.node());
        }
      }
    }
    return findings.elseHolds(checked, "%d observers suspected the crashed node", checked);
  }

  private static boolean isDetection(Fields change) {
    return !change.text("to").equals("HEALTHY") && change.number("phi") >= THRESHOLD;
  }
}
