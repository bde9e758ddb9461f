package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import java.util.List;

/**
 * The orchestrators over which sagas are spread by their clients, and those over which they were
 * before. A saga stays where it began. Whatever concerns it passes its home on each list, the
 * oldest first, until one knows it; only that of the last list begins it. So homes may learn of a
 * new list one after the other.
 *
 * @param lists the oldest first. Once used, a list stays as it is, and its homes go on running
 */
public record SagaHomes(List<List<NodeId>> lists) {

  /**
   * @throws IllegalArgumentException if there is no list, or an empty one
   */
  public SagaHomes {
    lists = lists.stream().map(List::copyOf).toList();
    if (lists.isEmpty() || lists.contains(List.<NodeId>of())) {
      throw new IllegalArgumentException(lists + ": name at least one list, and a home in each");
    }
  }

  /**
   * The one to ask about a saga. With several lists any other passes it on to this one; with one
   * list another begins it itself, where no later list finds it.
   */
  public NodeId first(RequestKey saga) {
    return home(0, saga);
  }

  /** The same on every JVM and in every version: what it finds is on disk. */
  NodeId home(int list, RequestKey saga) {
    List<NodeId> homes = lists.get(list);
    return homes.get(Math.floorMod(saga.client().hashCode(), homes.size()));
  }
}
