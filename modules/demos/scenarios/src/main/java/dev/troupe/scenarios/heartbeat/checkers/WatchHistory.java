package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

  /** A node's verdicts on its peers. */
  record View(Call call, String node, SortedMap<String, Level> levels) {}

  static WatchHistory of(History history) {
    var nodes =
        history.calls("peers").stream()
            .map(call -> Fields.argument(call).text("node"))
            .distinct()
            .sorted()
            .toList();
    var changes = new ArrayList<Change>();
    for (Call call : history.calls("verdict")) {
      var fields = Fields.argument(call);
      changes.add(
          new Change(
              fields.number("at"),
              fields.text("node"),
              fields.text("peer"),
              fields.constant("from", Level.class),
              fields.constant("to", Level.class)));
    }
    changes.sort(Comparator.comparingLong(Change::at));
    var views = Values.byCompletion(history, "peers").map(WatchHistory::view).toList();
    return new WatchHistory(nodes, changes, FaultTimeline.of(history), views);
  }

  private static View view(Call call) {
    var levels = new TreeMap<String, Level>();
    var result = Fields.result(call);
    var peers = new Fields(result.index(), result.value().path("levels"), result.form());
    for (var peer : peers.value().properties()) {
      levels.put(peer.getKey(), peers.constant(peer.getKey(), Level.class));
    }
    return new View(call, Fields.argument(call).text("node"), levels);
  }

  /** Returns how many pairs of an observer and a peer could have had a verdict. */
  long pairs() {
    return views.stream().map(View::node).distinct().count() * (nodes.size() - 1);
  }

  Silence hearing(String peer, String observer) {
    return new Silence(faults, peer, observer);
  }

  /** All but this one. */
  List<String> others(String node) {
    return nodes.stream().filter(other -> !other.equals(node)).toList();
  }
}
