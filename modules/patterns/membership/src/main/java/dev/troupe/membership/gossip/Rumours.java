package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Recent updates, with the number of times each was sent. The least sent go first (SWIM §4.1), and
 * an update that was sent often enough is no longer pushed (Demers et al. 1987, §1.4).
 */
final class Rumours {

  private final SortedMap<NodeId, Integer> told = new TreeMap<>();
  private boolean isNew;

  void add(NodeId origin) {
    told.put(origin, 0);
    isNew = true;
  }

  boolean isEmpty() {
    return told.isEmpty();
  }

  /** Returns whether a rumour has been added since the last call. */
  boolean takeIsNew() {
    boolean result = isNew;
    isNew = false;
    return result;
  }

  /** Returns the origins of the rumours, least sent first. */
  List<NodeId> hot() {
    List<Map.Entry<NodeId, Integer>> hot = new ArrayList<>(told.entrySet());
    hot.sort(Map.Entry.comparingByValue());
    return hot.stream().map(Map.Entry::getKey).toList();
  }

  /**
   * Counts one more transmission.
   *
   * @param enough the count at which the rumour is dropped
   */
  void told(NodeId origin, int enough) {
    told.computeIfPresent(origin, (o, times) -> times + 1 < enough ? times + 1 : null);
  }
}
