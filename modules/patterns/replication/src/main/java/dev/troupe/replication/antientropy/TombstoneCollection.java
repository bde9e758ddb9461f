package dev.troupe.replication.antientropy;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Replica.FetchTombstones;
import dev.troupe.replication.store.Replica.Forget;
import dev.troupe.replication.store.Replica.Settled;
import dev.troupe.replication.store.Replica.Stored;
import java.util.List;

/**
 * Collects one page of tombstones whose grace period is over. It first sends them to every replica.
 * If any does not reply, nothing is collected, because that replica may still have the old value.
 */
final class TombstoneCollection extends RequestSequence {

  private final List<NodeId> replicas;

  /** The number of tombstones removed from this node. */
  long collected;

  /**
   * @param replicas all replicas of the partition, this node first
   * @param now in milliseconds of the node's monotonic clock
   * @param gracePeriod in milliseconds
   */
  TombstoneCollection(int partition, List<NodeId> replicas, long now, long gracePeriod) {
    super(partition);
    this.replicas = replicas;
    ask(
        replicas.getFirst(),
        (request, replyTo) -> new FetchTombstones(request, partition, now, gracePeriod, replyTo),
        Settled.class,
        old -> {
          if (!old.beyond().isEmpty()) {
            tell(1, old.beyond());
          }
        });
  }

  private void tell(int index, List<Stored> tombstones) {
    if (index < replicas.size()) {
      settle(replicas.get(index), List.of(), tombstones, knows -> tell(index + 1, tombstones));
    } else {
      forget(replicas.size() - 1, tombstones);
    }
  }

  /** This node is last, so that it repeats a collection that was interrupted. */
  private void forget(int index, List<Stored> tombstones) {
    ask(
        replicas.get(index),
        (request, replyTo) -> new Forget(request, partition, tombstones, replyTo),
        Settled.class,
        done -> {
          if (index > 0) {
            forget(index - 1, tombstones);
          } else {
            collected = done.learnt();
          }
        });
  }
}
