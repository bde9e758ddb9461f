package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/**
 * Checks that no observer declares more than half of its peers failed within 60 s, and none while
 * most of them are unreachable at once (suspected or failed by that observer, and really silent for
 * 3 s). In that case the fault is probably the observer's own, and each eviction would add load to
 * the next peer.
 *
 * <p>Unknown if no node was queried.
 */
public final class EvictionsAreCapped extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var watched = WatchHistory.of(history);
    if (watched.nodes().isEmpty()) {
      return unknown("nothing to check: no node was asked for its peers");
    }
    int cap = DetectorBounds.maxFailures(watched.nodes().size() - 1);
    var levels = new Levels(watched);
    var findings = findings();
    int failures = 0;
    for (Change change : watched.changes()) {
      if (change.isFailure()) {
        failures++;
        evaluate(change, watched, levels, findings);
      }
      levels.take(change);
    }
    String counted =
        "%d failure verdicts; one observer may give %d within 60 s".formatted(failures, cap);
    return findings
        .ifBroken(counted + "; %d exceeded the cap".formatted(findings.count()))
        .elseHolds(watched.pairs(), counted);
  }

  private static void evaluate(
      Change failure, WatchHistory watched, Levels levels, Findings findings) {
    int vanished = 1; // the peer being failed
    int of = 1;
    for (String peer : watched.others(failure.node())) {
      if (peer.equals(failure.peer())) {
        continue;
      }
      var held = levels.of(failure.node(), peer, failure.at());
      boolean recent =
          held.level() == Level.FAILED && failure.at() - held.since() < DetectorBounds.WINDOW;
      boolean there = held.level() == Level.HEALTHY || held.level() == Level.SUSPECT;
      boolean mute =
          watched.hearing(peer, failure.node()).muteFor(failure.at()) >= DetectorBounds.SUSPECTED;
      vanished += recent || held.level() == Level.SUSPECT && mute ? 1 : 0;
      of += recent || there ? 1 : 0;
    }
    if (vanished >= 2 && 2 * vanished > of) {
      findings.add("%s, when %d of %d had vanished", failure, vanished, of);
    }
  }
}
