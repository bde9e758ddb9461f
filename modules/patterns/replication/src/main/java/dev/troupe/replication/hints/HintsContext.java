package dev.troupe.replication.hints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.antientropy.MarkedRepair;
import dev.troupe.replication.store.Ring;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * What the actors of a node's hinted handoff share.
 *
 * @param antiEntropy repairs the keys whose hints were dropped
 * @param stalled receives how many hints and marks for a target make no progress
 */
record HintsContext(
    NodeContext node,
    HintsSettings settings,
    Ring ring,
    Consumer<MarkedRepair> antiEntropy,
    Plugins plugins,
    ObjLongConsumer<NodeId> stalled) {

  /** Creates a context that reports to no status. */
  HintsContext(
      NodeContext node,
      HintsSettings settings,
      Ring ring,
      Consumer<MarkedRepair> antiEntropy,
      Plugins plugins) {
    this(node, settings, ring, antiEntropy, plugins, (target, count) -> {});
  }
}
