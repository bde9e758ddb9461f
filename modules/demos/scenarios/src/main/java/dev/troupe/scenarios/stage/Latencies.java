package dev.troupe.scenarios.stage;

import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Computes latency percentiles for the metrics of a run. */
public final class Latencies {

  private Latencies() {}

  /** Adds {@code NAME-p50-ms} and {@code NAME-p99-ms} of the successful calls, if there are any. */
  public static void of(List<Call> calls, String name, Map<String, Number> figures) {
    of(
        calls.stream()
            .filter(call -> call.outcome() == Operation.Type.OK)
            .mapToLong(Latencies::nanos)
            .toArray(),
        name,
        figures);
  }

  /** Adds the same percentiles of these durations in nanoseconds. */
  public static void of(long[] nanos, String name, Map<String, Number> figures) {
    if (nanos.length > 0) {
      long[] sorted = nanos.clone();
      Arrays.sort(sorted);
      figures.put(name + "-p50-ms", millis(percentile(sorted, 50)));
      figures.put(name + "-p99-ms", millis(percentile(sorted, 99)));
    }
  }

  private static long nanos(Call call) {
    return call.completion().orElseThrow().timeNanos() - call.invocation().timeNanos();
  }

  /** Nearest rank: the smallest value that this percentage of all values does not exceed. */
  static long percentile(long[] sorted, int percent) {
    return sorted[Math.ceilDiv(percent * sorted.length, 100) - 1];
  }

  private static double millis(long nanos) {
    return Math.round(nanos / 1e4) / 1e2;
  }
}
