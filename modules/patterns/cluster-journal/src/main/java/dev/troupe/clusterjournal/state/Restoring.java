package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Admin.Register;
import dev.troupe.clusterjournal.protocol.Admin.RestoreGaps;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.BeginRestore;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.EndRestore;
import dev.troupe.clusterjournal.protocol.Journal.OfSlices;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.Restorable;
import dev.troupe.clusterjournal.protocol.Journal.Restoration;
import dev.troupe.clusterjournal.protocol.Journal.Restore;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Tracks a restore into this group. Until it completes, all other reads and writes are rejected,
 * because an actor would recover from only part of its events.
 *
 * <p>Stored under the key 0, 0, 'r': the backup's number (8 bytes), and 1 once the restore has
 * ended.
 */
final class Restoring {

  static final String IN_PROGRESS =
      "a backup is being restored into this cluster: wait for the restore, or run it again if it was interrupted. To do without it, start all nodes with empty folders and without restore-from";

  static final byte[] KEY = EntityKeys.ofGroup('r');

  private record Backup(long number, boolean hasEnded) {

    private static final Backup NONE = new Backup(0, true);

    /** No backup has this number. */
    private static final Backup EXPECTED = new Backup(0, false);

    byte[] stored() {
      return ByteBuffer.allocate(9).putLong(number).put((byte) (hasEnded ? 1 : 0)).array();
    }

    static Backup of(byte[] stored) {
      var from = ByteBuffer.wrap(stored);
      return new Backup(from.getLong(), from.get() == 1);
    }
  }

  private final LsmTree tree;
  private final PositionIndex order;
  private final EntityCopies copies;
  private final EntityRows rows;
  private final SliceOwnership shares;
  private final Writers writers;

  /** A cache; null until it is read. */
  private Backup last;

  Restoring(
      LsmTree tree,
      PositionIndex order,
      EntityCopies copies,
      EntityRows rows,
      SliceOwnership shares,
      Writers writers) {
    this.tree = tree;
    this.order = order;
    this.copies = copies;
    this.rows = rows;
    this.shares = shares;
    this.writers = writers;
  }

  /** Clears the cache after the tree was replaced. */
  void forget() {
    last = null;
  }

  private Backup last() throws IOException {
    if (last == null) { // cached, because every change needs it
      last = tree.get(KEY).map(Backup::of).orElse(Backup.NONE);
    }
    return last;
  }

  private void put(Backup next) {
    last = next;
    tree.put(KEY, next.stored());
  }

  /** Reads the value of {@link #KEY}. */
  static boolean isInProgress(byte[] stored) {
    return !Backup.of(stored).hasEnded();
  }

  boolean isInProgress() throws IOException {
    return !last().hasEnded();
  }

  /** Returns {@link Restorable} or {@link Refused}. */
  Object look(long backup) throws IOException {
    if (last().number() == backup) { // a retry of the same restore
      return new Restorable(last().hasEnded());
    }
    if (isInProgress() && !last().equals(Backup.EXPECTED)) {
      return new Refused(
          "the restore of another backup into this cluster is incomplete: run it again, or start the nodes with empty folders");
    }
    return isEmpty()
        ? new Restorable(false)
        : new Refused(
            "the journal of this cluster is not empty, or its groups were split: start all nodes with empty folders, restore-from and restore-to");
  }

  void expect() {
    put(Backup.EXPECTED);
  }

  private boolean isEmpty() throws IOException {
    return order.isEmpty() && shares.standing().equals(Standing.NONE);
  }

  Admin.Use use() throws IOException {
    return new Admin.Use(isInProgress(), !isEmpty() || !last().equals(Backup.NONE));
  }

  /** Returns whether a request reads or writes the data of some slices. */
  static boolean isOfClient(ReplicatedLog.Request request) {
    List<byte[]> parts =
        request instanceof ReplicatedLog.Propose it
            ? ((Changes) Journal.CODEC.message(it.command().array())).all()
            : List.of(((ReplicatedLog.Read) request).query().array());
    return parts.stream()
        .anyMatch(
            it ->
                Callbacks.call(
                    () -> Journal.CODEC.message(it) instanceof OfSlices, unreadable -> false));
  }

  /** Returns the refusal, if a restore in progress blocks this change. */
  Optional<Refused> obstacle(Change change) throws IOException {
    return !isInProgress()
            || change instanceof Restoration
            || change instanceof RestoreGaps
            || change instanceof Admin.ExpectRestore
            || change instanceof Admin.StartAfter
            || change instanceof Register
            || change instanceof Admin.Amend
            || change instanceof Admin.Forced
            || change instanceof Admin.LiftTokens
            || change instanceof Admin.Down
            || change instanceof SetConsumer
            || change instanceof SavePart part && part.writer() == Journal.NO_WRITER
            || change instanceof SaveChunk chunk && chunk.writer() == Journal.NO_WRITER
        ? Optional.empty()
        : Optional.of(new Refused(IN_PROGRESS));
  }

  Object apply(Restoration change) throws IOException {
    switch (change) {
      case BeginRestore(long backup) when last().number() != backup -> {
        if (look(backup) instanceof Refused no) {
          return no;
        }
        put(new Backup(backup, false));
      }
      case Restore(long backup, var entity) when isComing(backup) -> copies.put(entity);
      case RowRequests.Restore(long backup, var copy) when isComing(backup) -> rows.restore(copy);
      case EndRestore(long backup, long position) when isComing(backup) -> {
        order.pass(position);
        put(new Backup(backup, true));
      }
      default -> {
        // A retry after a lost reply.
      }
    }
    return new Done();
  }

  Done apply(RestoreGaps change) throws IOException {
    if (isComing(change.backup())) {
      order.gaps(change.gaps());
      writers.continueAfter(change.lastToken());
    }
    return new Done();
  }

  private boolean isComing(long backup) throws IOException {
    return last().equals(new Backup(backup, false));
  }
}
