package dev.troupe.reports.live;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.reports.events.NotableEvents;
import dev.troupe.reports.events.Sentences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts a trace for the page. Writes are too frequent to list, so they are counted per node. */
final class TraceConverter {

  private static final String WRITES = "writes";

  private final NotableEvents notable;
  private final List<TraceEvent> pending = new ArrayList<>();
  private final Map<String, long[]> writes = new LinkedHashMap<>();

  TraceConverter(NotableEvents notable) {
    this.notable = notable;
  }

  void take(TraceEvent event) {
    switch (event.what()) {
      case "write-accepted" -> writes.computeIfAbsent(event.node(), node -> new long[2])[0]++;
      case "write-refused" -> writes.computeIfAbsent(event.node(), node -> new long[2])[1]++;
      default -> notable.select(event).ifPresent(pending::add);
    }
  }

  /**
   * Returns the events since the last call, with the write counts as events of the current time.
   */
  List<TraceEvent> since(long nowMicros) {
    writes.forEach(
        (node, count) ->
            pending.add(
                TraceEvent.of(nowMicros, node, WRITES, "accepted", count[0], "refused", count[1])));
    var all = List.copyOf(pending);
    pending.clear();
    writes.clear();
    return all;
  }

  /**
   * Returns the page's format, with times in milliseconds.
   *
   * @param zeroMicros the origin of those times
   */
  static ArrayNode json(Collection<TraceEvent> events, long zeroMicros) {
    var array = JSON.createArrayNode();
    for (TraceEvent event : events) {
      ObjectNode one = withoutSentence(event, zeroMicros);
      array.add(event.what().equals(WRITES) ? one : one.put("sentence", Sentences.of(event)));
    }
    return array;
  }

  static ObjectNode withoutSentence(TraceEvent event, long zeroMicros) {
    return JSON.createObjectNode()
        .put("at", Math.round((event.atMicros() - zeroMicros) / 1e3))
        .put("node", event.node())
        .put("what", event.what())
        .putPOJO("details", event.details());
  }
}
