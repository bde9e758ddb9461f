package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Computes which nodes could reach each other, directly or indirectly.
 *
 * @param nodes the nodes that relay gossip
 */
record Reachability(FaultTimeline faults, List<String> nodes) {

  /**
   * Returns the end of the first period of this length, from this time on, in which all were
   * connected.
   */
  OptionalLong connected(long time, long length) {
    long from = time;
    for (long change : faults.times()) {
      if (change >= from + length) {
        break;
      }
      if (!areConnected(change)) {
        from = Math.max(from, next(change));
      } else if (faults.isReset(change)) {
        from = Math.max(from, change);
      }
    }
    return from == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(from + length);
  }

  /** Returns the time of the next change. */
  private long next(long change) {
    Long next = faults.times().higher(change);
    return next == null ? Long.MAX_VALUE : next;
  }

  private boolean areConnected(long time) {
    return faults.areAllUp(time) && reaches(time, false) && reaches(time, true);
  }

  /** Returns whether the first node can reach all others, or all others can reach it. */
  private boolean reaches(long time, boolean backwards) {
    var reached = new ArrayList<>(nodes.stream().limit(1).toList());
    for (int i = 0; i < reached.size(); i++) {
      String here = reached.get(i);
      for (String there : nodes) {
        var link = backwards ? faults.link(there, here) : faults.link(here, there);
        if (link.at(time).open() && !reached.contains(there)) {
          reached.add(there);
        }
      }
    }
    return reached.size() == nodes.size();
  }

  /** Returns the total time in this interval during which a node was faulty. */
  long faultyTime(String node, long from, long to) {
    long sum = 0;
    for (long change : faults.times()) {
      if (!faults.isReachable(node, change)) {
        sum += Math.max(0, Math.min(to, next(change)) - Math.max(from, change));
      }
    }
    return sum;
  }

  /** Returns when the node's incarnation at this time started; the minimum value for the first. */
  long bornBefore(String node, long time) {
    return faults.starts(node).stream()
        .filter(start -> start <= time)
        .reduce(Long.MIN_VALUE, Math::max);
  }

  /** Returns whether the node restarted in this interval. */
  boolean restarted(String node, long after, long until) {
    return bornBefore(node, until) > after;
  }
}
