package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline.Condition;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that a node that stays down for 6 s is suspected by each other node within 3 s, and
 * declared failed within 6 s.
 *
 * <p>This includes crashes that overlap, and links with up to 150 ms of latency. An observer that
 * has lost most of its peers must only suspect them. If earlier heartbeats were later than that, or
 * missing for less than 3 s, the detector has adapted to them and no time is promised: such a
 * detection counts if it came while the node was down, and is skipped otherwise. The history may
 * add slack for a busy machine.
 *
 * <p>Unknown if all detections were skipped.
 */
public final class TheDeadAreFound extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var watched = WatchHistory.of(history);
    var findings = findings();
    int deaths = 0;
    var times = new LongSummaryStatistics();
    for (String dead : watched.nodes()) {
      for (long death : new TreeSet<>(watched.faults().deaths(dead))) {
        if (watched.faults().node(dead).at(death - 1) != Condition.DOWN) {
          deaths++;
          for (String observer : watched.others(dead)) {
            new Detection(watched, observer, dead, death, findings).check().ifPresent(times);
          }
        }
      }
    }
    String counted = "%d crashes, %d detections checked".formatted(deaths, times.getCount());
    if (times.getMax() > 0) {
      counted += ", the slowest after " + DetectorBounds.seconds(times.getMax());
    }
    return findings
        .ifBroken("%s, %d late", counted, findings.count())
        .elseHolds(times.getCount(), counted);
  }

  /** One observer's detection of one crash. Its times are microseconds since the crash. */
  private record Detection(
      WatchHistory watched, String observer, String dead, long death, Findings findings) {

    /** Returns the time of the failure verdict, 0 if it is missing, or empty if none was due. */
    OptionalLong check() {

      long slack = watched.faults().slack();
      var suspected = first(Level.SUSPECT);
      var failed = first(Level.FAILED);

      long limit = DetectorBounds.FAILED + slack;
      long due = death + limit;
      if (due > watched.faults().end() || !stays(dead, Condition.DOWN, death, due)) {
        return skip("detections of a node that was down too briefly");
      }
      if (!stays(observer, Condition.UP, death - DetectorBounds.CALM, due)) {
        return skip("detections by a node that was down or paused");
      }
      if (!wasHealthy(dead)
          || !watched.hearing(dead, observer).isOpen(death - DetectorBounds.CALM, death - 1)) {
        return skip("detections of a node that was already unreachable");
      }
      if (!isRegular()) {
        if (failed.isEmpty() || !stays(dead, Condition.DOWN, death, death + failed.getAsLong())) {
          return skip("missing failure verdicts after irregular heartbeats");
        }
        findings.skip(1, "time limits after irregular heartbeats");
        return failed;
      }
      require("suspected", suspected, DetectorBounds.SUSPECTED + slack);
      if (hasLostMostPeers(due)) {
        return skip("failure verdicts of a node that had lost most of its peers");
      }
      require("failed", failed, limit);
      return OptionalLong.of(failed.orElse(0));
    }

    private OptionalLong skip(String cases) {
      findings.skip(1, cases);
      return OptionalLong.empty();
    }

    private boolean stays(String node, Condition condition, long from, long to) {
      var course = watched.faults().node(node);
      return course.at(from) == condition
          && course.times().subSet(from, false, to, true).stream()
              .allMatch(time -> course.at(time) == condition);
    }

    /** Returns whether the heartbeats were regular since both nodes last started. */
    private boolean isRegular() {
      long started =
          Stream.of(dead, observer)
              .flatMap(node -> watched.faults().returns(node).stream())
              .filter(start -> start < death)
              .reduce(Long.MIN_VALUE, Math::max);
      return watched.hearing(dead, observer).isEven(started, death);
    }

    private boolean hasLostMostPeers(long due) {
      var peers = watched.others(observer);
      long lost =
          peers.stream()
              .filter(
                  it ->
                      it.equals(dead) || !wasHealthy(it) || changes(it, due).findAny().isPresent())
              .count();
      return lost >= 2 && 2 * lost > peers.size();
    }

    private boolean wasHealthy(String peer) {
      return Levels.before(watched, death).of(observer, peer, death).level() == Level.HEALTHY;
    }

    private Stream<Change> changes(String peer, long until) {
      return watched.changes().stream()
          .filter(change -> change.node().equals(observer) && change.peer().equals(peer))
          .filter(change -> change.at() >= death && change.at() <= until);
    }

    private OptionalLong first(Level min) {
      return changes(dead, Long.MAX_VALUE)
          .filter(change -> change.to().compareTo(min) >= 0)
          .mapToLong(change -> change.at() - death)
          .findFirst();
    }

    private void require(String what, OptionalLong time, long limit) {
      if (time.isEmpty() || time.getAsLong() > limit) {
        String when =
            time.isEmpty() ? "never" : "after " + DetectorBounds.seconds(time.getAsLong());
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
