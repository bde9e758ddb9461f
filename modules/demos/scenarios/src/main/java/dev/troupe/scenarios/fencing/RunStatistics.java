package dev.troupe.scenarios.fencing;

import static dev.troupe.demos.invoicing.InvoicingJob.GROUP;

import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.checkers.linear.Overlaps;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.scenarios.stage.Latencies;
import dev.troupe.scenarios.statistics.TraceStatistics;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Counts the situations that a run reached after its clients started, and its metrics. */
final class RunStatistics extends TraceStatistics {

  RunStatistics(Recording run) {
    super(run, run.events().stream().filter(it -> isOf("", it) || isOf(GROUP, it)));
  }

  private static List<TraceEvent> ordered(Recording run) {
    return run.events().stream().sorted(Comparator.comparingLong(TraceEvent::atMicros)).toList();
  }

  private static boolean isOf(String group, TraceEvent event) {
    return event.text("group").equals(group);
  }

  /** The clients start once there is a leader, so every later election is that of a successor. */
  long elections() {
    return since("leader-elected");
  }

  long crashes() {
    return since("crashed");
  }

  private long since(String what) {
    return events(what).filter(event -> event.atMicros() > run.zeroMicros()).count();
  }

  /** How often the leader of the newest generation so far was paused. */
  long leadersPaused() {
    String leader = "";
    long generation = -1;
    long paused = 0;
    for (TraceEvent event : events) {
      if (event.what().equals("leader-elected") && event.number("generation") > generation) {
        leader = event.node();
        generation = event.number("generation");
      } else if (event.what().equals("paused") && event.node().equals(leader)) {
        paused++;
      }
    }
    return paused;
  }

  /** Counts the elections during which another node still considered itself the leader. */
  long overlappingLeaders() {
    Set<String> leading = new TreeSet<>();
    long overlaps = 0;
    for (TraceEvent event : events) {
      switch (event.what()) {
        case "leader-elected" -> {
          leading.add(event.node());
          overlaps += leading.size() > 1 ? 1 : 0;
        }
        case "stepped-down", "crashed", "node-started", "node-restarted" ->
            leading.remove(event.node());
        default -> {}
      }
    }
    return overlaps;
  }

  /** Writes that reached the ledger under a token older than one that it had persisted before. */
  long staleWrites() {
    return events.stream()
        .filter(event -> Set.of("write-accepted", "write-refused").contains(event.what()))
        .filter(event -> event.number("token") < event.number("highest"))
        .count();
  }

  /**
   * Counts the crashes in the middle of a write: of a leader during its batch, or of the leader of
   * the ledger's group during any batch or while a client waited for its reply.
   */
  long crashesMidWrite() {
    Set<String> writing = new TreeSet<>();
    String ledger = "";
    long crashes = 0;
    for (TraceEvent event : ordered(run)) {
      if (event.what().equals("leader-elected") && isOf(Ledger.GROUP, event)) {
        ledger = event.node();
      }
      switch (event.what()) {
        case "batch-started" -> writing.add(event.node());
        case "batch-sent" -> writing.remove(event.node());
        case "stepped-down" -> {
          if (!isOf(Ledger.GROUP, event)) {
            writing.remove(event.node());
          }
        }
        case "crashed" -> {
          boolean keeper = event.node().equals(ledger);
          boolean hit =
              writing.contains(event.node()) || keeper && (!writing.isEmpty() || asked(event));
          crashes += hit && event.atMicros() >= run.zeroMicros() ? 1 : 0;
          writing.remove(event.node());
        }
        default -> {}
      }
    }
    return crashes;
  }

  private boolean asked(TraceEvent event) {
    long nanos = nanos(event);
    return run.history().calls("submit").stream()
        .anyMatch(call -> call.invocation().timeNanos() <= nanos && nanos < end(call));
  }

  /**
   * Counts the pairs of concurrent operations on the ledger: submissions and reads. Each invoice is
   * submitted once, so the ledger is the only key that they share.
   */
  long overlaps() {
    return Overlaps.of(run.history(), call -> Optional.of(Ledger.GROUP)).pairs();
  }

  private static long end(Call call) {
    return call.completion().map(it -> it.timeNanos()).orElse(Long.MAX_VALUE);
  }

  /** Returns the metrics. Each name includes its unit. */
  Map<String, Number> figures() {
    List<Call> submissions = run.history().calls("submit");
    var figures = new LinkedHashMap<String, Number>();
    figures.put("leaders-elected", count("leader-elected"));
    figures.put("submitted", submissions.size());
    figures.put("acknowledged", run.calls("submit", Type.OK));
    figures.put("booked", count("write-accepted"));
    figures.put("refused", count("write-refused"));
    figures.put("stale-attempted", staleWrites());
    figures.put("leaders-overlapped", overlappingLeaders());
    figures.put("crashes", crashes());
    figures.put("crashes-mid-write", crashesMidWrite());
    figures.put("overlapping-pairs", overlaps());
    Latencies.of(submissions, "submit", figures);
    return figures;
  }
}
