package dev.troupe.replication.antientropy;

import dev.troupe.core.node.NodeId;
import java.util.SortedSet;
import org.apiguardian.api.API;

/**
 * Asks this node's anti-entropy to compare a replica with all other replicas of some partitions,
 * because hints for it were dropped. A later request for the same target replaces one that has not
 * started.
 *
 * @param done runs when all comparisons have succeeded, and never if a replica does not reply
 */
@API(status = API.Status.INTERNAL)
public record MarkedRepair(NodeId target, SortedSet<Integer> partitions, Runnable done) {}
