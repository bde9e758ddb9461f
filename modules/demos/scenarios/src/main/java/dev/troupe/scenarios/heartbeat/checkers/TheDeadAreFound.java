package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline.Condition;
import java.util.OptionalLong;

/**
 * Checks that a node that stays down for 6 s is suspected by each other node within 3 s, and
 * declared failed within 6 s.
 *
 * <p>These times apply only to regular heartbeats, so an observer is checked only if it saw the
 * node as healthy; all other nodes were running, with clear links to and from it, from 5 s before
 * the crash until the verdict was due; and since both started, no heartbeat between them was late
 * or missing for less than 3 s, which the detector would have adapted to. The history may add slack
 * for a busy machine.
 *
 * <p>Unknown if no node was down for that long. If all crashes coincided with other faults, the
 * check holds and says so.
 */
public final class TheDeadAreFound extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var watched = WatchHistory.of(history);
    var findings = findings();
    int deaths = 0;
    int checked = 0;
    long slowest = 0;
    for (String dead : watched.nodes()) {
      for (long death : watched.faults().deaths(dead)) {
        if (!lasts(watched, dead, death)) {
          continue;
        }
        deaths++;
        var levels = Levels.before(watched, death);
        for (String observer : watched.others(dead)) {
          if (levels.of(observer, dead, death).level() == Level.HEALTHY
              && isChecked(watched, levels, dead, death, observer)) {
            checked++;
            var detection = new Detection(watched, observer, dead, death);
            var suspected = detection.first(Level.SUSPECT);
            var failed = detection.first(Level.FAILED);
            detection.check("suspected", suspected, DetectorBounds.SUSPECTED, findings);
            detection.check("failed", failed, DetectorBounds.FAILED, findings);
            slowest = Math.max(slowest, failed.orElse(death) - death);
          }
        }
      }
    }
    if (deaths == 0) {
      return unknown("nothing to check: no node was down for 6 s");
    }
    String counted =
        "%d crashes, %d detections checked, the slowest after %s"
            .formatted(deaths, checked, DetectorBounds.seconds(slowest));
    return findings.ifBroken(counted + ", %d late".formatted(findings.count())).elseHolds(counted);
  }

  private static boolean lasts(WatchHistory watched, String dead, long death) {
    var course = watched.faults().node(dead);
    long due = death + DetectorBounds.FAILED + watched.faults().slack();
    boolean diedThen = course.since(death) == death && course.at(death - 1) != Condition.DOWN;
    boolean stays =
        course.at(due) == Condition.DOWN
            && course.times().subSet(death, false, due, true).isEmpty();
    return diedThen && stays && due <= watched.faults().end();
  }

  private static boolean isChecked(
      WatchHistory watched, Levels levels, String dead, long death, String observer) {
    long from = death - DetectorBounds.CALM;
    long due = death + DetectorBounds.FAILED + watched.faults().slack();
    for (String other : watched.others(observer)) {
      long until = other.equals(dead) ? death : due;
      boolean calm =
          watched.hearing(other, observer).isClear(from, until - 1)
              && watched.hearing(observer, other).isClear(from, until - 1);
      boolean alone =
          other.equals(dead) || levels.of(observer, other, death).level() == Level.HEALTHY;
      if (!calm || !alone) {
        return false;
      }
    }
    long lives = Math.max(life(watched, dead, death - 1), life(watched, observer, death - 1));
    return watched.hearing(dead, observer).isEven(lives, death);
  }

  /** Returns when the node's incarnation at this time started. */
  private static long life(WatchHistory watched, String node, long time) {
    return watched.faults().returns(node).stream()
        .filter(start -> start <= time)
        .reduce(Long.MIN_VALUE, Math::max);
  }

  /** One observer's detection of one crash. */
  private record Detection(WatchHistory watched, String observer, String dead, long death) {

    OptionalLong first(Level min) {
      return watched.changes().stream()
          .filter(change -> change.node().equals(observer) && change.peer().equals(dead))
          .filter(change -> change.at() >= death && change.to().compareTo(min) >= 0)
          .mapToLong(Change::at)
          .findFirst();
    }

    void check(String what, OptionalLong at, long bound, Findings findings) {
      long limit = bound + watched.faults().slack();
      if (at.isEmpty() || at.getAsLong() - death > limit) {
        String when =
            at.isEmpty() ? "never" : "after " + DetectorBounds.seconds(at.getAsLong() - death);
        findings.add(
            "%s: %s died; %s %s it %s, not within %s",
            DetectorBounds.seconds(death),
            dead,
            observer,
            what,
            when,
            DetectorBounds.seconds(limit));
      }
    }
  }
}
