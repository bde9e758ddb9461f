package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import java.util.List;

/**
 * The present and past lists of owner nodes, over which sagas are distributed by client name. A
 * saga stays where it started. A command visits its owner in each list, oldest list first, until
 * one knows the saga; only the owner in the last list starts it. So nodes can adopt a new list one
 * at a time.
 *
 * @param lists oldest first. Once a list has been used it must not change, and its nodes must keep
 *     running
 */
public record SagaHomes(List<List<NodeId>> lists) {

  /**
   * @throws IllegalArgumentException if there is no list, or an empty one
   */
  public SagaHomes {
    lists = lists.stream().map(List::copyOf).toList();
    if (lists.isEmpty() || lists.contains(List.<NodeId>of())) {
      throw new IllegalArgumentException(lists + ": name at least one list, and a node in each");
    }
  }

  /**
   * Returns the node to which commands for a saga must be sent. With several lists, any other node
   * forwards them there. With one list, another node would start the saga itself, where no later
   * list finds it.
   */
  public NodeId first(RequestKey saga) {
    return owner(0, saga);
  }

  /** Locates stored sagas, so it must give the same result on every JVM and in every release. */
  NodeId owner(int list, RequestKey saga) {
    List<NodeId> homes = lists.get(list);
    return homes.get(Math.floorMod(saga.client().hashCode(), homes.size()));
  }
}
