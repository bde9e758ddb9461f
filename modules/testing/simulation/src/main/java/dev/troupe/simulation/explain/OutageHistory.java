package dev.troupe.simulation.explain;

import dev.troupe.simulation.chart.FaultBands.Band;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The intervals in which a node was down or paused, or a link was cut or stalled. */
final class OutageHistory {

  /** The labels of the changes that begin an outage. */
  private static final Map<String, String> LABELS =
      Map.of(
          "crash", "power cut",
          "kill", "killed",
          "ended", "exited",
          "remove", "removed",
          "pause", "paused",
          "cut", "cut",
          "blackholed", "packets dropped",
          "repaired", "TCP backoff",
          "held", "stalled");

  private record Outage(String from, String to, String label, long start) {
    Band until(long end) {
      String style = !to.isEmpty() ? "cut" : label.equals("paused") ? "pause" : "crash";
      return new Band(from, to, start / 1e9, end / 1e9, style, label, label);
    }
  }

  private final List<Band> ended = new ArrayList<>();
  private final Map<List<String>, Outage> open = new LinkedHashMap<>();

  /**
   * Records a change of a node or link, which ends its current outage.
   *
   * @param to the link's receiver; empty for a node
   */
  void changed(long nanos, String from, String to, String change) {
    List<String> subject = List.of(from, to);
    Optional.ofNullable(open.remove(subject)).ifPresent(outage -> ended.add(outage.until(nanos)));
    if (LABELS.containsKey(change)) {
      open.put(subject, new Outage(from, to, LABELS.get(change), nanos));
    }
  }

  /** Returns all outages of a run that ended at this time. */
  List<Band> bands(long end) {
    List<Band> all = new ArrayList<>(ended);
    open.values().forEach(outage -> all.add(outage.until(end)));
    return all;
  }
}
