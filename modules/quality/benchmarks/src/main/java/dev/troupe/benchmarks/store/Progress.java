package dev.troupe.benchmarks.store;

import dev.troupe.benchmarks.results.Samples;
import java.util.ArrayList;
import java.util.List;

/** The readings of a counter during a long run. */
final class Progress {

  private static final int PARTS = 10;

  private record Reading(long nanos, long count) {}

  private final List<Reading> readings = new ArrayList<>();

  void add(long nanos, long count) {
    readings.add(new Reading(nanos, count));
  }

  /** Returns the rate per second in each tenth of the readings; needs at least two. */
  Samples rates() {
    int intervals = readings.size() - 1;
    int parts = Math.min(PARTS, intervals);
    var rates = new ArrayList<Double>();
    for (int part = 0; part < parts; part++) {
      Reading from = readings.get(intervals * part / parts);
      Reading to = readings.get(intervals * (part + 1) / parts);
      rates.add((to.count - from.count) * 1e9 / (to.nanos - from.nanos));
    }
    return new Samples(rates);
  }
}
