package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Effect.Keep;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.Taken;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a member takes a snapshot, and compacts the log once that snapshot is durable. It
 * does not wait for followers that still need the compacted entries (thesis §5.1).
 *
 * <p>Each member takes its snapshots at different log indexes, so that the disks of a majority are
 * free for the log.
 */
final class Snapshots {

  private final ReplicatedLogSettings.Snapshots when;
  private final NodeId self;
  private final Log log;
  private final Disk disk;
  private final Machine machine;
  private Optional<Snapshot> durable;
  private Optional<Taken> beingSaved = Optional.empty();

  /** The index of the last attempt, even a failed one, so that a failure is not retried at once. */
  private long lastIndex;

  /** The bytes applied at the last attempt. */
  private long lastBytes;

  Snapshots(Server server, Optional<Snapshot> durable) {
    this.when = server.settings.snapshots();
    this.self = server.self;
    this.log = server.log;
    this.disk = server.disk;
    this.machine = server.machine;
    this.durable = durable;
    this.lastIndex = machine.applied();
    this.lastBytes = machine.bytes();
  }

  /** The newest durable snapshot. */
  Optional<Snapshot> durable() {
    return durable;
  }

  /** Whether one of this member's snapshot points has been passed since the last attempt. */
  boolean isDue() {
    return beingSaved.isEmpty()
        && (passed(lastIndex, machine.applied(), when.everyEntries())
            || passed(lastBytes, machine.bytes(), when.everyBytes())
            || machine.applied() > lastIndex && machine.user.wantsSnapshot());
  }

  private boolean passed(long from, long to, long every) {
    var members = log.members().all();
    long ahead = every * members.headSet(self).size() / members.size();
    return (to + ahead) / every > (from + ahead) / every;
  }

  /**
   * Takes a snapshot of the applied state. The log up to it must have been submitted to the disk.
   */
  List<Effect> take() {
    long index = machine.applied();
    var taken = new Taken(index, log.term(index), log.membersAt(index), machine.image());
    beingSaved = Optional.of(taken);
    lastIndex = index;
    lastBytes = machine.bytes();
    var event = new Event.Compacted(index, log.term(index));
    return List.of(new Keep(taken), disk.persist(event));
  }

  /** Compacts the log except for its trailing entries. Returns false for a superseded snapshot. */
  boolean saved(long index) {
    if (beingSaved.isEmpty() || beingSaved.get().index() != index) {
      return false;
    }
    durable = beingSaved.map(Taken::whole);
    beingSaved = Optional.empty();
    machine.user.snapshotSaved();
    long cut = index - when.trailing();
    if (cut > log.base()) {
      log.cut(cut);
    }
    return true;
  }

  /** Keeps the log after a failed snapshot. The next attempt is at the next snapshot point. */
  void failed() {
    beingSaved = Optional.empty();
  }

  /** Records that the leader's snapshot has replaced this member's state. */
  void installed(Snapshot other) {
    durable = Optional.of(other);
    beingSaved = Optional.empty();
    lastIndex = other.index();
    lastBytes = machine.bytes();
  }
}
