package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.HistoryException;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parsed history of the failure detector workload.
 *
 * @param nodes all nodes that were queried, sorted
 * @param changes in time order
 * @param faults the injected faults
 * @param views the nodes' responses, in order
 */
record WatchHistory(
    List<String> nodes, List<Change> changes, FaultTimeline faults, List<View> views) {

  static final String FORM = "watching";

  /** A node's verdicts on its peers. */
  record View(Call call, String node, SortedMap<String, Level> levels) {}

  static WatchHistory of(History history) {
    var nodes =
        history.calls("peers").stream()
            .map(call -> fields(call).text("node"))
            .distinct()
            .sorted()
            .toList();
    var changes = new ArrayList<Change>();
    for (Call call : history.calls("verdict")) {
      var fields = fields(call);
      changes.add(
          new Change(
              fields.index(),
              fields.number("at"),
              fields.text("node"),
              fields.text("peer"),
              level(fields, "from"),
              level(fields, "to")));
    }
    changes.sort(Comparator.comparingLong(Change::at));
    var views =
        history.calls("peers").stream()
            .filter(call -> call.outcome() == Type.OK)
            .sorted(Comparator.comparingLong(Call::endIndex))
            .map(WatchHistory::view)
            .toList();
    return new WatchHistory(nodes, changes, FaultTimeline.of(history), views);
  }

  private static View view(Call call) {
    var levels = new TreeMap<String, Level>();
    var result = new Fields(call.endIndex(), call.completion().orElseThrow().value(), FORM);
    for (var peer : result.value().path("levels").properties()) {
      levels.put(
          peer.getKey(),
          level(new Fields(result.index(), result.value().path("levels"), FORM), peer.getKey()));
    }
    return new View(call, fields(call).text("node"), levels);
  }

  private static Fields fields(Call call) {
    return new Fields(call.invocation().index(), call.argument(), FORM);
  }

  private static Level level(Fields fields, String name) {
    String text = fields.text(name);
    try {
      return Level.valueOf(text.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new HistoryException(
          "operation %d: '%s' must be unknown, healthy, suspect or failed but is %s"
              .formatted(fields.index(), name, text),
          e);
    }
  }

  Silence hearing(String peer, String observer) {
    return new Silence(faults, peer, observer);
  }

  /** All but this one. */
  List<String> others(String node) {
    return nodes.stream().filter(other -> !other.equals(node)).toList();
  }
}
