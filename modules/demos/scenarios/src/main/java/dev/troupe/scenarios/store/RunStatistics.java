package dev.troupe.scenarios.store;

import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.harness.recording.Recording;
import dev.troupe.scenarios.stage.Latencies;
import dev.troupe.scenarios.statistics.TraceStatistics;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the situations that a run reached after its clients started, and its metrics. */
final class RunStatistics extends TraceStatistics {

  RunStatistics(Recording run) {
    super(run, run.later().stream());
  }

  /** Counts the writes that replicas accepted while another node was down. */
  long writtenWhileDown() {
    return countWhile(
        "crashed", "restarted", (it, down) -> it.what().equals("dot-given") && !down.isEmpty());
  }

  /** Clients' reads that showed several values. */
  long siblingsRead() {
    return run.history().calls("get").stream().filter(RunStatistics::hasSiblings).count();
  }

  private static boolean hasSiblings(Call get) {
    return get.outcome() == Type.OK
        && get.completion().orElseThrow().value().path("values").size() > 1;
  }

  /** Hints that their targets acknowledged. */
  long hintsReplayed() {
    return events("hints-replayed").mapToLong(event -> event.number("hints")).sum();
  }

  /** Returns the metrics of the workload {@code visiting}. */
  Map<String, Number> visits() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("written", run.calls("write", Type.OK));
    figures.put("read", run.calls("read", Type.OK));
    figures.put("read-refused", run.calls("read", Type.FAIL));
    figures.put("hints-replayed", hintsReplayed());
    Latencies.of(run.history().calls("read"), "read", figures);
    return figures;
  }

  /** Returns the metrics. Each name includes its unit. */
  Map<String, Number> figures() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("written", run.calls("put", Type.OK));
    figures.put("write-refused", run.calls("put", Type.FAIL));
    figures.put("write-unknown", run.calls("put", Type.UNKNOWN));
    figures.put("siblings-read", siblingsRead());
    figures.put("hints-replayed", hintsReplayed());
    Latencies.of(run.history().calls("get"), "read", figures);
    Latencies.of(run.history().calls("put"), "write", figures);
    return figures;
  }
}
