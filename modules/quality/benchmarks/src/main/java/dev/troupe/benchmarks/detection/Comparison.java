package dev.troupe.benchmarks.detection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs all detectors on the same histories of one scenario. */
final class Comparison {

  /** A contestant and its results. */
  record Row(Contestant contestant, Outcome outcome) {}

  private Comparison() {}

  /**
   * Generates the schedules of seeds 1 and up, and replays each to all detectors.
   *
   * @param length the length of each schedule
   * @param done called after each seed, from several threads
   */
  static List<Row> run(
      Scenario scenario,
      Profile profile,
      List<Contestant> contestants,
      Duration length,
      int seeds,
      Runnable done) {
    var bySeed =
        IntStream.rangeClosed(1, seeds)
            .parallel()
            .mapToObj(seed -> replay(scenario, profile, contestants, length, seed))
            .peek(counts -> done.run())
            .toList();
    var rows = new ArrayList<Row>();
    for (Contestant contestant : contestants) {
      var sum = new Counts(0);
      bySeed.forEach(counts -> sum.add(counts.get(rows.size())));
      rows.add(new Row(contestant, sum.outcome()));
    }
    return rows;
  }

  private static List<Counts> replay(
      Scenario scenario, Profile profile, List<Contestant> contestants, Duration length, int seed) {
    FaultSchedule schedule = scenario.schedule(Profile.NODES, length, seed);
    History history = HistoryLoop.play(schedule, profile, seed);
    return contestants.stream().map(each -> each.replay(history, profile)).toList();
  }
}
