package dev.troupe.replication.store;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;

/** What the parts of one replica of one partition share. */
record ReplicaContext(
    NodeContext node, StoreSettings settings, Directory directory, int partition, Plugins plugins) {
  /** Returns the partition's replicas in the current ring. */
  Homes replicas() {
    return directory.homes(partition);
  }
}
