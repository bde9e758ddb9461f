package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.History.Incarnation;

/**
 * A detector at one threshold.
 *
 * @param family the detectors that differ only in the threshold, which form one curve
 * @param threshold the label in the results
 * @param shipped whether this is the profile's default
 */
record Contestant(Family family, String threshold, boolean shipped, Maker maker) {

  /** Creates a watcher for one incarnation of a node. */
  @FunctionalInterface
  interface Maker {
    Monitor monitor(Incarnation incarnation, Monitor.Listener listener);
  }

  /** Replays every node's history to this detector, and counts its verdicts. */
  Counts replay(History history, Profile profile) {
    var tally = new Counts(history.watched());
    for (Incarnation incarnation : history.incarnations()) {
      var checker = new VerdictChecker(history.schedule(), incarnation, profile.promise(), tally);
      Replay.run(history.schedule(), incarnation, maker, checker);
    }
    return tally;
  }
}
