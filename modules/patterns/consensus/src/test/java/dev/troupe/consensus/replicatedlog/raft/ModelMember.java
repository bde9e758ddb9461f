package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.consensus.replicatedlog.Words;
import dev.troupe.core.node.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A member of the model: the real protocol state, with an in-memory disk that loses unsynced
 * writes.
 */
final class ModelMember {

  private record Write(long number, Event event, Optional<Snapshot> keep) {}

  private record Saved(int position, StoredLog.Image image) {}

  final NodeId id;
  final SplittableRandom random;
  private final ReplicatedLogSettings settings;
  private final List<Event> journal = new ArrayList<>();
  private final List<Saved> snapshots = new ArrayList<>();
  private final Deque<Write> writes = new ArrayDeque<>();
  private StoredLog live = new StoredLog();
  private Optional<Saved> saving = Optional.empty();
  private Optional<Snapshot> keep = Optional.empty();
  private boolean down = true;
  private boolean empty;
  ReplicatedLogState protocol;
  Words words;

  /** The offset of this node's clock from the model's time, and its rate. */
  private final long skew;

  private final double rate;

  ModelMember(String id, ReplicatedLogSettings settings, SplittableRandom random) {
    this.id = new NodeId(id);
    this.settings = settings;
    this.random = random;
    this.skew = random.nextLong(1_000_000_000L);
    this.rate = 1 - random.nextInt(2) * settings.timing().drift();
  }

  /** The model's time is the fastest clock there may be; every other one is as slow as may be. */
  long clock(long now) {
    return skew + (long) (now * rate);
  }

  boolean isUp() {
    return !down;
  }

  /**
   * @param damaged whether the newest snapshot on disk has rotted
   */
  void start(long now, boolean damaged) {
    down = false;
    empty = false;
    words = new Words();
    protocol =
        new ReplicatedLogState(
            "test", id, settings, words, recovered(damaged), clock(now), random.split());
  }

  private StoredLog.Image recovered(boolean damaged) {
    int newest = snapshots.size() - (damaged && snapshots.size() > 1 ? 2 : 1);
    live = newest < 0 ? new StoredLog() : StoredLog.of(snapshots.get(newest).image());
    int from = newest < 0 ? 0 : snapshots.get(newest).position();
    journal.subList(from, journal.size()).forEach(live::apply);
    return live.image();
  }

  /** The power fails. */
  void crash() {
    down = true;
    writes.clear();
    saving = Optional.empty();
    keep = Optional.empty();
  }

  /** The node is to come back with an empty disk. */
  void loseDisk() {
    crash();
    journal.clear();
    snapshots.clear();
    empty = true;
  }

  /** Whether it still has the journal of its last start. */
  boolean hasJournal(long identity) {
    return !empty && protocol.server().identity() == identity;
  }

  void keep(Snapshot snapshot) {
    keep = Optional.of(snapshot);
  }

  void write(long number, Event event) {
    writes.addLast(new Write(number, event, keep));
    keep = Optional.empty();
  }

  boolean isWriting() {
    return !writes.isEmpty();
  }

  /** Completes some of the oldest pending writes. */
  void store(int count, long now) {
    long upTo = 0;
    for (int i = 0; i < count && !writes.isEmpty(); i++) {
      Write write = writes.removeFirst();
      write.keep().ifPresent(live::keep);
      live.apply(write.event());
      journal.add(write.event());
      upTo = write.number();
      if (write.event() instanceof Event.Compacted || write.event() instanceof Event.Installed) {
        saving = Optional.of(new Saved(journal.size(), live.image()));
      }
    }
    protocol.stored(upTo, clock(now));
  }

  boolean isSaving() {
    return saving.isPresent();
  }

  /** The snapshot store is done, or has failed. */
  void save(boolean success) {
    if (success) {
      snapshots.add(saving.get());
      protocol.snapshotSaved(saving.get().image().snapshot().map(Snapshot::index).orElse(0L));
    } else {
      protocol.snapshotFailed();
    }
    saving = Optional.empty();
  }
}
