package dev.troupe.replication.hints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.antientropy.MarkedRepair;
import dev.troupe.replication.store.Ring;
import java.util.function.Consumer;

/**
 * What the actors of a node's hinted handoff share.
 *
 * @param antiEntropy repairs the keys whose hints were dropped
 */
record HintsContext(
    NodeContext node,
    HintsSettings settings,
    Ring ring,
    Consumer<MarkedRepair> antiEntropy,
    Plugins plugins) {}
