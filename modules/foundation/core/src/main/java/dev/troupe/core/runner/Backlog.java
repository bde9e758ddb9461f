package dev.troupe.core.runner;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The calls that wait for a dependency which is healthy, but has no free permit.
 *
 * @param callTime the mean duration of a call
 */
@API(status = API.Status.INTERNAL)
public record Backlog(int waiting, int open, Duration callTime) {
  public static final Backlog NONE = new Backlog(0, 0, Duration.ZERO);

  private static final Duration MARGIN = Duration.ofSeconds(1);
  private static final Duration TOLERATED_WAIT = Duration.ofSeconds(1);

  /**
   * Returns whether only these backlogs keep a new item from passing them in order, within this
   * time.
   *
   * @param delayPerStep how long each step waits on this node, apart from its backlog
   * @param spent the part of the time which the item has already waited elsewhere
   */
  public static boolean makeLate(
      List<Backlog> steps, Duration delayPerStep, Duration time, Duration spent) {

    Duration spare = time.minus(MARGIN);
    Duration wait = Duration.ZERO;
    int ahead = 0;
    for (Backlog step : steps) {
      spare = spare.minus(step.callTime);
      ahead += step.waiting;
      if (step.waiting > 0 && step.open > 0) {
        wait =
            Collections.max(List.of(wait, step.callTime.multipliedBy(ahead).dividedBy(step.open)));
      }
    }
    wait = wait.plus(delayPerStep.multipliedBy(steps.size()));
    return spare.isPositive()
        && wait.plus(spent).compareTo(spare) > 0
        && wait.compareTo(TOLERATED_WAIT) > 0;
  }
}
