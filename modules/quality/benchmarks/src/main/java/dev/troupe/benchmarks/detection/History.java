package dev.troupe.benchmarks.detection;

import java.util.List;

/**
 * The events at each node in one schedule. They are the same for all detectors, because no detector
 * affects when heartbeats are sent.
 *
 * @param incarnations the incarnations of all nodes, in any order
 */
record History(FaultSchedule schedule, List<Incarnation> incarnations) {

  /**
   * One incarnation of a node, from its start until its crash or the end.
   *
   * @param met its events in time order
   */
  record Incarnation(int node, Span span, List<Input> met) {}

  /** Returns the total uptime of all nodes, including pauses. */
  long watched() {
    return incarnations.stream().mapToLong(incarnation -> incarnation.span().length()).sum();
  }
}
