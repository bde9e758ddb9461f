package dev.troupe.scenarios.heartbeat.checkers;

import java.util.Map;
import java.util.TreeMap;

/** Each observer's verdict on each peer at one time, built by applying the changes in order. */
final class Levels {

  /** A level, and since when. */
  record Held(Level level, long since) {}

  private static final Held NOTHING = new Held(Level.UNKNOWN, 0);

  private final WatchHistory history;
  private final Map<String, Map<String, Held>> held = new TreeMap<>();

  /** Starts with each node's first response. */
  Levels(WatchHistory history) {
    this.history = history;
    for (var view : history.views()) {
      var levels = new TreeMap<String, Held>();
      view.levels().forEach((peer, it) -> levels.put(peer, new Held(it, -DetectorBounds.WINDOW)));
      held.putIfAbsent(view.node(), levels);
    }
  }

  /** Returns the verdicts just before this time. */
  static Levels before(WatchHistory history, long time) {
    var levels = new Levels(history);
    history.changes().stream().filter(change -> change.at() < time).forEach(levels::take);
    return levels;
  }

  void take(Change change) {
    held.computeIfAbsent(change.node(), any -> new TreeMap<>())
        .put(change.peer(), new Held(change.to(), change.at()));
  }

  /** A node that has crashed since has forgotten its verdicts. */
  Held of(String node, String peer, long time) {
    Held known = held.getOrDefault(node, new TreeMap<>()).getOrDefault(peer, NOTHING);
    boolean died =
        history.faults().deaths(node).stream()
            .anyMatch(death -> death > known.since() && death <= time);
    return died ? NOTHING : known;
  }
}
