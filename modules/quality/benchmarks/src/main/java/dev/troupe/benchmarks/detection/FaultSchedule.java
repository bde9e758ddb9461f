package dev.troupe.benchmarks.detection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The fault schedule of a cluster, independent of the detector. Nodes are numbered from 0.
 *
 * @param end the length of the schedule, in nanoseconds
 * @param pauses each node's pauses, sorted and disjoint
 * @param crashes each node's crashes, sorted; the node restarts at the end of each
 */
record FaultSchedule(
    long end, List<List<Span>> pauses, List<List<Span>> crashes, NetworkConditions conditions) {

  int nodes() {
    return pauses.size();
  }

  boolean isUp(int node, long at) {
    return crashes.get(node).stream().noneMatch(crash -> crash.contains(at));
  }

  /** Returns when a node can run a step that is due at this time. */
  long awake(int node, long at) {
    for (Span pause : pauses.get(node)) {
      if (pause.contains(at)) {
        return pause.until();
      }
    }
    return at;
  }

  /**
   * Returns when a node may correctly be marked as failed: it is down, or paused for longer than
   * the profile tolerates.
   */
  List<Span> absences(int node, Duration promise) {
    return Stream.concat(
            crashes.get(node).stream(),
            pauses.get(node).stream().filter(pause -> pause.length() > promise.toNanos()))
        .sorted(Comparator.comparingLong(Span::from))
        .toList();
  }

  /** Returns the incarnations of a node, which are the intervals between its crashes. */
  List<Span> incarnations(int node) {
    var spans = new ArrayList<Span>();
    long start = 0;
    for (Span crash : crashes.get(node)) {
      spans.add(new Span(start, Math.min(end, crash.from())));
      start = crash.until();
    }
    spans.add(new Span(start, end));
    return spans.stream().filter(span -> span.length() > 0).toList();
  }
}
