package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.EntityKeys.Head;
import dev.troupe.clusterjournal.EntityKeys.StoredEvent;
import dev.troupe.clusterjournal.Order.Kind;
import dev.troupe.log.lsm.LsmTree.Survivors;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Decides which entries survive a full compaction. Deleting events writes no tombstones; this class
 * drops them, with their entries in the {@link Order}, and the slices that were moved to other
 * groups. It relies on the order of keys: group metadata, then each id's head and events, then the
 * order.
 */
final class Compaction implements Survivors {

  /** The set of surviving events takes at most 16 MiB. Positions wrap around in it. */
  private static final int MAX_BITS = 1 << 27;

  private final BitSet events = new BitSet();
  private int bits = MAX_BITS;
  private byte[] head = {};
  private long deletedTo;
  private long releasedTo = Long.MAX_VALUE;
  private final BitSet given = new BitSet();

  @Override
  public boolean keeps(byte[] key, byte[] value) {
    if (!given.isEmpty() && given.get(Parcels.slice(key))) {
      return false;
    }
    if (Order.isOf(Kind.EVENTS, key)) {
      return events.get(bit(Order.position(key)));
    }
    if (Arrays.equals(key, Shares.KEY)) {
      Shares.standing(value)
          .given()
          .forEach(it -> given.set(it.slices().from(), it.slices().to() + 1));
    } else if (Arrays.equals(key, Consumers.KEY)) {
      releasedTo = Consumers.releasedTo(value);
    } else if (Order.isCount(key) && events.isEmpty()) {
      // Vary the modulus, so that an entry kept by a collision is dropped the next time.
      bits -= (int) (ByteBuffer.wrap(value).getLong() % (1 << 16));
    } else if (EntityKeys.isHead(key)) {
      head = key;
      deletedTo = Head.of(value).deletedTo();
    } else if (EntityKeys.isDeletedEvent(key, head, deletedTo)
        && StoredEvent.position(value) <= releasedTo) {
      return false;
    } else if (EntityKeys.isEvent(key)) {
      events.set(bit(StoredEvent.position(value)));
    }
    return true;
  }

  private int bit(long position) {
    return (int) (position / ClusterJournalSettings.SLICES % bits);
  }
}
