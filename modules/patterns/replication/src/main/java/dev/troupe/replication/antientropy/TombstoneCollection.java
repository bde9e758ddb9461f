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

  private final List<NodeId> homes;
  private long forgotten;

  /**
   * @param homes all of the partition, this one first
   * @param now in milliseconds of the node's monotonic clock
   * @param kept so many of them a tombstone is kept at least
   */
  TombstoneCollection(int partition, List<NodeId> homes, long now, long kept) {
    super(partition);
    this.homes = homes;
    ask(
        homes.getFirst(),
        (request, replyTo) -> new FetchTombstones(request, partition, now, kept, replyTo),
        Settled.class,
        old -> {
          if (!old.beyond().isEmpty()) {
            tell(1, old.beyond());
          }
        });
  }

  /** Returns the number of tombstones removed from this node. */
  long forgotten() {
    return forgotten;
  }

  private void tell(int home, List<Stored> tombstones) {
    if (home < homes.size()) {
      settle(homes.get(home), List.of(), tombstones, knows -> tell(home + 1, tombstones));
    } else {
      forget(homes.size() - 1, tombstones);
    }
  }

  /** This node is last, so that it repeats a collection that was interrupted. */
  private void forget(int home, List<Stored> tombstones) {
    ask(
        homes.get(home),
        (request, replyTo) -> new Forget(request, partition, tombstones, replyTo),
        Settled.class,
        done -> {
          if (home > 0) {
            forget(home - 1, tombstones);
          } else {
            forgotten = done.learnt();
          }
        });
  }
}
