package dev.troupe.scenarios.raft;

import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.node.registers.Registers;
import dev.troupe.scenarios.stage.Latencies;
import dev.troupe.scenarios.statistics.TraceStatistics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Counts the situations that a run reached after its clients started, and its metrics. */
final class RunStatistics extends TraceStatistics {

  RunStatistics(Recording run) {
    super(run, run.events().stream());
  }

  long leaderCrashes() {
    return crashesOfLeaders().size();
  }

  private static boolean isElection(TraceEvent event) {
    return event.what().equals("leader-elected") && event.text("group").equals(Registers.GROUP);
  }

  private List<TraceEvent> crashesOfLeaders() {
    String leader = "";
    long generation = -1;
    var crashes = new ArrayList<TraceEvent>();
    for (TraceEvent event : events) {
      if (isElection(event) && event.number("generation") > generation) {
        leader = event.node();
        generation = event.number("generation");
      } else if (event.what().equals("crashed") && event.node().equals(leader)) {
        leader = "";
        if (event.atMicros() > run.zeroMicros()) {
          crashes.add(event);
        }
      }
    }
    return crashes;
  }

  /** Returns the nanoseconds from each leader crash to the next election, if there was one. */
  long[] untilNextLeader() {
    return crashesOfLeaders().stream()
        .mapToLong(TraceEvent::atMicros)
        .flatMap(
            at ->
                events.stream()
                    .filter(event -> isElection(event) && event.atMicros() > at)
                    .limit(1)
                    .mapToLong(event -> 1000 * (event.atMicros() - at)))
        .toArray();
  }

  /**
   * Returns the nanoseconds from each leader crash to the first acknowledged write that began after
   * it, if there was one.
   */
  long[] untilFirstWrite() {
    return crashesOfLeaders().stream()
        .map(this::nanos)
        .flatMapToLong(
            at ->
                writes()
                    .filter(write -> write.invocation().timeNanos() >= at)
                    .filter(write -> write.outcome() == Type.OK)
                    .mapToLong(write -> write.completion().orElseThrow().timeNanos() - at)
                    .min()
                    .stream())
        .toArray();
  }

  /** Returns the number of slow nodes, by the time from which it applied. */
  private TreeMap<Long, Integer> slowNodes() {
    var slow = new TreeMap<String, Set<String>>();
    var counts = new TreeMap<Long, Integer>(Map.of(Long.MIN_VALUE, 0));
    for (TraceEvent event : events("link").toList()) {
      var to = slow.computeIfAbsent(event.node(), any -> new TreeSet<>());
      if (event.text("rule").equals("slow")) {
        to.add(event.text("to"));
      } else {
        to.remove(event.text("to"));
      }
      counts.put(nanos(event), (int) slow.values().stream().filter(this::isAll).count());
    }
    return counts;
  }

  private boolean isAll(Set<String> others) {
    return others.size() == run.nodes().size() - 1;
  }

  /**
   * Groups the acknowledged writes by the number of slow nodes, omitting those during which that
   * number changed.
   */
  SortedMap<Integer, List<Call>> writesBySlowNodes() {
    var counts = slowNodes();
    var by = new TreeMap<Integer, List<Call>>();
    for (Call write : writes().filter(it -> it.outcome() == Type.OK).toList()) {
      long begin = write.invocation().timeNanos();
      long end = write.completion().orElseThrow().timeNanos();
      if (counts.subMap(begin, false, end, true).isEmpty()) {
        int count = counts.floorEntry(begin).getValue();
        by.computeIfAbsent(count, any -> new ArrayList<>()).add(write);
      }
    }
    return by;
  }

  Stream<Call> writes() {
    return Stream.concat(
        run.history().calls("write").stream(), run.history().calls("cas").stream());
  }

  private long writes(Type outcome) {
    return run.calls("write", outcome) + run.calls("cas", outcome);
  }

  /** Writes that were refused, or whose outcome is unknown. */
  long notDone() {
    return writes(Type.FAIL) + writes(Type.UNKNOWN);
  }

  /** Returns the metrics. Each name includes its unit. */
  Map<String, Number> figures() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("written", writes(Type.OK));
    figures.put("write-refused", writes(Type.FAIL));
    figures.put("write-unknown", writes(Type.UNKNOWN));
    figures.put("elections", run.later("leader-elected"));
    figures.put("snapshots-installed", run.later("snapshot-installed"));
    gaps("next-leader-after-crash", untilNextLeader(), figures);
    gaps("first-write-after-crash", untilFirstWrite(), figures);
    Latencies.of(run.history().calls("read"), "read", figures);
    Latencies.of(writes().toList(), "write", figures);
    var bySlow = writesBySlowNodes();
    if (bySlow.size() > 1) {
      bySlow.forEach(
          (slow, writes) -> Latencies.of(writes, "write-with-" + slow + "-slow", figures));
    }
    return figures;
  }

  private static void gaps(String what, long[] nanos, Map<String, Number> figures) {
    Latencies.put(nanos, 50, what + "-p50-ms", figures);
    Latencies.put(nanos, 100, what + "-worst-ms", figures);
  }
}
