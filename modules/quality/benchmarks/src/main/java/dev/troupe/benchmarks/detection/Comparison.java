package dev.troupe.benchmarks.detection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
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
    List<Counts> sums = contestants.stream().map(each -> new Counts(0)).toList();
    IntStream.rangeClosed(1, seeds)
        .parallel()
        .mapToObj(
            seed -> {
              List<Counts> one = replay(scenario, profile, contestants, length, seed);
              done.run();
              return one;
            })
        .forEachOrdered(one -> forBoth(sums, one, Counts::add));
    var rows = new ArrayList<Row>();
    forBoth(contestants, sums, (each, sum) -> rows.add(new Row(each, sum.outcome())));
    return rows;
  }

  private static List<Counts> replay(
      Scenario scenario, Profile profile, List<Contestant> contestants, Duration length, int seed) {
    FaultSchedule schedule = scenario.schedule(Profile.NODES, length, seed);
    History history = HistoryLoop.play(schedule, profile, seed);
    return contestants.stream().map(each -> each.replay(history, profile)).toList();
  }

  private static <A, B> void forBoth(List<A> these, List<B> those, BiConsumer<A, B> action) {
    for (int i = 0; i < these.size(); i++) {
      action.accept(these.get(i), those.get(i));
    }
  }
}
