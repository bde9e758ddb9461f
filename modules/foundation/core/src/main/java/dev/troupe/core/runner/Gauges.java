package dev.troupe.core.runner;

import dev.troupe.core.trace.Trace;
import java.util.LinkedHashMap;
import java.util.Map;

/** Adds up the counts of runners that have the same kind and name. Thread-safe. */
final class Gauges {
  private record Series(String event, String kind, String name) {}

  /** One runner's share of a gauge. */
  final class Part {
    private final Series series;
    private int count;

    private Part(Series series) {
      this.series = series;
    }

    void set(int next) {
      if (next != count) {
        add(series, next - count);
        count = next;
      }
    }
  }

  private final Trace trace;
  private final Map<Series, Integer> totals = new LinkedHashMap<>();

  Gauges(Trace trace) {
    this.trace = trace;
  }

  Part open(String kind, String name) {
    return new Part(new Series("calls-open", kind, name));
  }

  Part waiting(String kind, String name) {
    return new Part(new Series("calls-waiting", kind, name));
  }

  private synchronized void add(Series series, int change) {
    int total = totals.merge(series, change, Integer::sum);
    trace.measure(series.event(), "kind", series.kind(), "name", series.name(), "count", total);
  }
}
