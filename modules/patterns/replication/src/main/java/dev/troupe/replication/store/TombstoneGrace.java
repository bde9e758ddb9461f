package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Replica.Aged;
import dev.troupe.replication.store.Replica.FetchTombstones;
import dev.troupe.replication.store.Replica.Reply;
import dev.troupe.replication.store.Replica.Settled;
import dev.troupe.replication.store.Replica.Stored;
import dev.troupe.replication.store.ReplicaState.Decision;
import dev.troupe.time.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The grace period after which a replica offers its tombstones for collection. Not thread-safe. */
final class TombstoneGrace {

  /** The current grace period for tombstones. */
  private Optional<Aged> aged = Optional.empty();

  /** Whether {@code aged} is from before a restart, so that its clock reading means nothing. */
  private boolean isAgedBeforeRestart;

  Optional<Aged> period() {
    return aged;
  }

  /** Sets the period, if there is one, as it was persisted. */
  void set(Optional<Aged> period) {
    aged = period;
    isAgedBeforeRestart = false;
  }

  /** Called after recovery. */
  void recovered() {
    isAgedBeforeRestart = true;
  }

  /**
   * Returns a page of the tombstones whose grace period is over. When none is left, a new period
   * starts for all present ones. It counts only time for which this node has run, so a wrong wall
   * clock can neither shorten nor prolong it. A tombstone with a fencing token is never collected,
   * because it has to reject lower tokens.
   */
  Decision<Reply> expired(FetchTombstones c, ReplicaKeys keys, NodeId self, int maxBytes) {
    var old = new ArrayList<Stored>();
    Optional<Aged> next =
        aged.filter(it -> it.waited() < c.kept())
            .map(
                it ->
                    new Aged(
                        c.now(),
                        it.written(),
                        it.waited() + (isAgedBeforeRestart ? 0 : c.now() - it.at())));
    if (next.isEmpty() || next.get().waited() >= c.kept()) {
      int size = 0;
      var tombstones = keys.all().filter(it -> Content.isDeleted(it.state())).iterator();
      boolean hasTombstones = tombstones.hasNext();
      while (size <= maxBytes && tombstones.hasNext()) {
        Stored tombstone = tombstones.next();
        if (isAged(tombstone.state().context())) {
          old.add(tombstone);
          size += tombstone.size();
        }
      }
      if (old.isEmpty() && hasTombstones) {
        var written =
            keys.all()
                .map(it -> it.state().context())
                .reduce(VersionVector.EMPTY, VersionVector::join);
        next = Optional.of(new Aged(c.now(), written, 0));
      }
    }
    return new Decision<>(
        List.copyOf(next.stream().toList()), new Settled(c.request(), self, old, 0, 0));
  }

  private boolean isAged(VersionVector context) {
    return aged.map(it -> it.written().join(context).equals(it.written())).orElse(false);
  }
}
