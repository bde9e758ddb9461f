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
 * <p><b>Changing the owners.</b> Give every orchestrator all past and present lists; the demo shop
 * reads them from {@code troupe.orders.former-owners} and {@code owners}. Every saga must have been
 * started at the owner that {@code first} returns.
 *
 * <ol>
 *   <li>Start the new owners, but send no clients to them yet. They have no stored state against
 *       which to validate their settings.
 *   <li>Do a rolling restart of the other nodes with the same settings. A node refuses to start if
 *       a former list is missing. In that case, fix the settings and empty the data folders of the
 *       new owners.
 *   <li>Once one of the restarted nodes is running, clients can use any node.
 * </ol>
 *
 * <p>If owners fail over between nodes, stop all nodes before the change. A list cannot be
 * withdrawn once a node has started with it, so check its names.
 *
 * <p>Former owners must keep running. Each request visits them first, which costs one message per
 * list, and gets no reply while one of them is down. {@code Start} returns {@code StartExpired} if
 * a former shard has already expired a later saga of the same client; use {@code Get} to find out
 * whether the saga is running.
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
