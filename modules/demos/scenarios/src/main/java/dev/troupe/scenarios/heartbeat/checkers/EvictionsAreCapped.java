package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that no observer declares more than a third of its peers failed within 60 s, and none
 * while most of them are unreachable at once (suspected or failed by that observer, and really
 * silent for 3 s). In that case the fault is probably the observer's own, and each eviction would
 * add load to the next peer.
 *
 * <p>Unknown if no node was queried.
 */
public final class EvictionsAreCapped extends NamedChecker {
  public EvictionsAreCapped() {
    super("evictions-are-capped");
  }

  @Override
  public CheckResult check(History history) {
    var watched = WatchHistory.of(history);
    if (watched.nodes().isEmpty()) {
      return unknown("nothing to check: no node was asked for its peers");
    }
    int cap = DetectorBounds.mostFailures(watched.nodes().size() - 1);
    var levels = new Levels(watched);
    List<String> evidence = new ArrayList<>();
    int failures = 0;
    for (Change change : watched.changes()) {
      if (change.isFailure()) {
        failures++;
        evaluate(change, watched, levels, cap, evidence);
      }
      levels.take(change);
    }
    String counted =
        "%d failure verdicts; one observer may give %d within 60 s".formatted(failures, cap);
    return evidence.isEmpty()
        ? holds(counted)
        : broken(counted + "; %d exceeded the cap".formatted(evidence.size()), evidence);
  }

  private static void evaluate(
      Change failure, WatchHistory watched, Levels levels, int cap, List<String> evidence) {
    int failed = 0;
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
      failed += recent ? 1 : 0;
      vanished += recent || held.level() == Level.SUSPECT && mute ? 1 : 0;
      of += recent || there ? 1 : 0;
    }
    if (failed >= cap) {
      evidence.add("%s, after %d others within 60 s".formatted(failure, failed));
    } else if (vanished >= 2 && 2 * vanished > of) {
      evidence.add("%s, when %d of %d had vanished".formatted(failure, vanished, of));
    }
  }
}
