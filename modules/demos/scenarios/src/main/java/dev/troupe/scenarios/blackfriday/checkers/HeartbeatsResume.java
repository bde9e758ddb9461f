package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/** Checks that every other node marks a crashed node as healthy after its restart. */
public final class HeartbeatsResume extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var findings = findings();
    int checked = 0;
    for (Crash crash : Crash.isolated(history, findings)) {
      if (!crash.isHealed()) {
        findings.skip(1, "crashes after which a node stayed down");
        continue;
      }
      for (String observer : crash.observers()) {
        checked++;
        if (crash
            .afterwards(crash.levels(observer))
            .noneMatch(it -> it.text("to").equals("HEALTHY"))) {
          findings.add("%s never marked %s as healthy after its restart", observer, crash.node());
        }
      }
    }
    return findings.elseHolds(
        checked, "%d observers marked the restarted node as healthy", checked);
  }
}
