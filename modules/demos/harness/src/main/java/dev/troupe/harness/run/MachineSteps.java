package dev.troupe.harness.run;

import dev.troupe.core.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Deduplicates the trace events of replicated state machines. Every member reports each step, and
 * reports it again after a restart; only the first report counts. Members report in log order, so
 * an index that is not above the highest so far is a duplicate. Steps without an index belong to a
 * machine that is not replicated, and are never duplicates.
 */
final class MachineSteps {

  private record Newest(String node, long index) {}

  private final Map<String, Newest> newest = new LinkedHashMap<>();

  /** Returns whether this step has been reported before. */
  boolean isRepeated(TraceEvent event) {
    switch (event.what()) {
      case "crashed", "node-exited", "node-started", "node-restarted" -> forget(event.node());
      default -> {
        String machine = event.text("machine");
        boolean isReplicated = event.details().containsKey("index");
        return isReplicated && !machine.isEmpty() && !isNew(machine, event);
      }
    }
    return false;
  }

  /** One member may report a step in several events. */
  private boolean isNew(String machine, TraceEvent event) {
    var reported = new Newest(event.node(), event.number("index"));
    Newest before = newest.get(machine);
    if (before != null && reported.index() <= before.index()) {
      return reported.equals(before);
    }
    newest.put(machine, reported);
    return true;
  }

  /** After a restart, a node's reports of the latest step are duplicates too. */
  private void forget(String node) {
    newest.replaceAll(
        (machine, last) -> last.node().equals(node) ? new Newest("", last.index()) : last);
  }
}
