package dev.troupe.benchmarks.detection;

import java.util.List;

/**
 * The events at each node in one schedule. They are the same for all detectors, because no detector
 * affects when heartbeats are sent.
 *
 * @param lives the incarnations of all nodes, in any order
 */
record History(Story story, List<Life> lives) {

  /**
   * One incarnation of a node, from its start until its crash or the end.
   *
   * @param met its events in time order
   */
  record Life(int node, Span span, List<Stimulus> met) {}

  /** Returns the total uptime of all nodes, including pauses. */
  long watched() {
    return lives.stream().mapToLong(life -> life.span().length()).sum();
  }
}
