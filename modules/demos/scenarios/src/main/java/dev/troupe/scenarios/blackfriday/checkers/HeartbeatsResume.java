package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/** Checks that every other node marks a crashed node as healthy after its restart. */
public final class HeartbeatsResume extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var findings = findings();
    int checked = 0;
    for (Observation it : Observation.all(history)) {
      List<Fields> levels = it.levels();
      if (it.afterRestart(levels, HeartbeatsResume::isHealthy)) {
        checked++;
      } else if (!it.crash().isHealed()) {
        findings.skip(1, "recoveries while a fault lasted");
      } else if (it.hadTime() || (!levels.isEmpty() && !isHealthy(levels.getLast()))) {
        findings.add("%s never marked %s as healthy after its restart", it.observer(), it.node());
      } else {
        findings.skip(1, "restarts that an observer did not notice");
      }
    }
    return findings.elseHolds(
        checked, "%d observers marked the restarted node as healthy", checked);
  }

  private static boolean isHealthy(Fields change) {
    return change.text("to").equals("HEALTHY");
  }
}
