package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.BeginRestore;
import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Done;
import dev.troupe.clusterjournal.Journal.EndRestore;
import dev.troupe.clusterjournal.Journal.Refused;
import dev.troupe.clusterjournal.Journal.Restorable;
import dev.troupe.clusterjournal.Journal.Restoration;
import dev.troupe.clusterjournal.Journal.Restore;
import dev.troupe.clusterjournal.Journal.SavePart;
import dev.troupe.clusterjournal.Split.Standing;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Whether a backup is coming into this group. Until all of it is there, nobody else reads or writes
 * anything: an actor would take the half of its events for all of them.
 *
 * <p>In the tree, under two bytes 0 and the letter r: the number of the backup (8 bytes), and 1
 * when it has ended.
 */
final class Restoring {

  static final String UNDER_WAY =
      "a backup is being restored into this cluster: start its actors when that has ended, and repeat it if it was interrupted";

  private static final byte[] KEY = {0, 0, 'r'};

  private record Backup(long number, boolean hasEnded) {

    private static final Backup NONE = new Backup(0, true);

    byte[] stored() {
      return ByteBuffer.allocate(9).putLong(number).put((byte) (hasEnded ? 1 : 0)).array();
    }

    static Backup of(byte[] stored) {
      var from = ByteBuffer.wrap(stored);
      return new Backup(from.getLong(), from.get() == 1);
    }
  }

  private final LsmTree tree;
  private final Order order;
  private final EntityCopies copies;
  private final Shares shares;

  /** Null: it was not looked for yet. */
  private Backup last;

  Restoring(LsmTree tree, Order order, EntityCopies copies, Shares shares) {
    this.tree = tree;
    this.order = order;
    this.copies = copies;
    this.shares = shares;
  }

  /** The tree has other things now. */
  void forget() {
    last = null;
  }

  private Backup last() throws IOException {
    if (last == null) { // asked for by every change
      last = tree.get(KEY).map(Backup::of).orElse(Backup.NONE);
    }
    return last;
  }

  private void put(Backup next) {
    last = next;
    tree.put(KEY, next.stored());
  }

  boolean isUnderWay() throws IOException {
    return !last().hasEnded();
  }

  /** Whether this backup may come; if so, whether it has ended. */
  Object look(long backup) throws IOException {
    if (last().number() == backup) { // it was begun before, and goes on
      return new Restorable(last().hasEnded());
    }
    if (isUnderWay()) {
      return new Refused(
          "another backup was being restored into this cluster: repeat that, or start the nodes with empty folders");
    }
    return order.isEmpty() && shares.standing().equals(Standing.NONE)
        ? new Restorable(false)
        : new Refused(
            "the journal of this cluster is not empty, or has grown: restore a backup into a new cluster, whose nodes start with empty folders");
  }

  /** Why this cannot be done now, if it cannot. */
  Optional<Refused> obstacle(Change change) throws IOException {
    return !isUnderWay()
            || change instanceof Restoration
            || change instanceof SavePart part && part.writer() == Claims.NOBODY
        ? Optional.empty()
        : Optional.of(new Refused(UNDER_WAY));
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
      case EndRestore(long backup, long position) when isComing(backup) -> {
        order.pass(position);
        put(new Backup(backup, true));
      }
      default -> {
        // asked for twice, since the answer was lost
      }
    }
    return new Done();
  }

  private boolean isComing(long backup) throws IOException {
    return last().equals(new Backup(backup, false));
  }
}
