package dev.troupe.scenarios.stage;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Computes latency percentiles for the metrics of a run. */
public final class Latencies {

  private Latencies() {}

  /** Adds {@code NAME-p50-ms} and {@code NAME-p99-ms} of the successful calls, if there are any. */
  public static void of(List<Call> calls, String name, Map<String, Number> figures) {
    of(calls.stream().filter(Values::ok).mapToLong(Latencies::nanos).toArray(), name, figures);
  }

  /** Adds the same percentiles of these durations in nanoseconds. */
  public static void of(long[] nanos, String name, Map<String, Number> figures) {
    put(nanos, 50, name + "-p50-ms", figures);
    put(nanos, 99, name + "-p99-ms", figures);
  }

  /** Adds one percentile in milliseconds, if there are any durations. */
  public static void put(long[] nanos, int percent, String name, Map<String, Number> figures) {
    if (nanos.length > 0) {
      long[] sorted = Arrays.stream(nanos).sorted().toArray();
      figures.put(name, Math.round(percentile(sorted, percent) / 1e4) / 1e2);
    }
  }

  private static long nanos(Call call) {
    return call.completion().orElseThrow().timeNanos() - call.invocation().timeNanos();
  }

  /** Nearest rank: the smallest value that this percentage of all values does not exceed. */
  static long percentile(long[] sorted, int percent) {
    return sorted[Math.ceilDiv(percent * sorted.length, 100) - 1];
  }
}
