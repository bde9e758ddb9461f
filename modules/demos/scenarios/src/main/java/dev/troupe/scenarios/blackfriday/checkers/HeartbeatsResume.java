package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.core.trace.TraceEvent;
import java.util.List;

/** Checks that every other node marks a crashed node as healthy after its restart. */
public final class HeartbeatsResume {
  public static final String NAME = "heartbeats-resume";

  private HeartbeatsResume() {}

  public static String check(Timeline run, Cases cases) {
    for (Observation it : Observation.all(run)) {
      List<TraceEvent> levels = it.levels();
      boolean isBack = it.afterRestart(levels, HeartbeatsResume::isHealthy);
      boolean wasMissed = it.hadTime() || (!levels.isEmpty() && !isHealthy(levels.getLast()));
      if (isBack || (it.crash().isHealed() && wasMissed)) {
        cases.check(
            isBack, "%s never marked %s as healthy after its restart", it.observer(), it.node());
      } else if (it.crash().isHealed()) {
        cases.skip(1, "restarts that an observer did not notice");
      } else {
        cases.skip(1, "recoveries while a fault lasted");
      }
    }
    return cases.summary(
        "%d observers marked the restarted node as healthy".formatted(cases.count()));
  }

  private static boolean isHealthy(TraceEvent change) {
    return change.text("to").equals("HEALTHY");
  }
}
