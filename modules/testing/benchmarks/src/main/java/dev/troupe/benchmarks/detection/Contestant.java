package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.History.Life;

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
    Watch watch(Life life, Watch.Listener listener);
  }

  /** Replays every node's history to this detector, and counts its verdicts. */
  Tally replay(History history, Profile profile) {
    var tally = new Tally(history.watched());
    for (Life life : history.lives()) {
      Replay.run(
          history.story(),
          life,
          maker,
          new VerdictChecker(history.story(), life, profile.promise(), tally));
    }
    return tally;
  }
}
