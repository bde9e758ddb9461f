package dev.troupe.transactions.passivation;

import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * What an actor's state knows about its rows. A stored format.
 *
 * @param version the number of changes; 0 while the actor uses no rows
 * @param items the number of idle items in rows
 * @param epochEnds for each epoch after the expired one, the time by which its items had finished,
 *     in milliseconds
 * @param imported after a migration, the sequence number of the last copy that was imported
 */
@API(status = API.Status.INTERNAL)
public record RowState(
    long version, long items, long expiredEpoch, List<Long> epochEnds, long imported) {
  public static final RowState NONE = new RowState(0, 0, 0, List.of(), 0);

  private static final int EPOCHS_PER_TTL = 16;

  /** Beyond this number, the last epoch grows longer. */
  private static final int MAX_EPOCHS = 64;

  public boolean inUse() {
    return version > 0;
  }

  RowState changed(int addedItems) {
    return new RowState(version + 1, items + addedItems, expiredEpoch, epochEnds, imported);
  }

  RowState importedUpTo(long sequenceNr) {
    return new RowState(version, items, expiredEpoch, epochEnds, sequenceNr);
  }

  /** Returns whether finished items move to rows, which they do not during an import. */
  public boolean takesFinished() {
    return inUse() && imported == 0;
  }

  long currentEpoch() {
    return expiredEpoch + epochEnds.size();
  }

  /** Returns a state whose current epoch includes this time. */
  RowState withEpochAt(long now, long ttl) {
    if (!epochEnds.isEmpty() && now <= epochEnds.getLast() && epochEnds.getLast() <= now + ttl) {
      return this;
    }
    var ends = new ArrayList<>(epochEnds);
    long end = now + ttl / EPOCHS_PER_TTL;
    ends.add(ends.size() < MAX_EPOCHS ? end : Math.max(end, ends.removeLast()));
    return new RowState(version, items, expiredEpoch, List.copyOf(ends), imported);
  }

  /**
   * Returns when the next epoch expires. One from a clock that was far ahead expires with its
   * successor.
   *
   * @param keptSince no item expires that finished at this time or later
   */
  long nextExpiry(long now, long ttl, long keptSince) {
    for (long end : epochEnds) {
      if (end <= now + ttl) {
        return end < keptSince ? end + ttl : Long.MAX_VALUE;
      }
    }
    return Long.MAX_VALUE;
  }

  RowState expiredAt(long now, long ttl, long keptSince) {
    return nextExpiry(now, ttl, keptSince) > now
        ? this
        : new RowState(
                version,
                items,
                expiredEpoch + 1,
                List.copyOf(epochEnds.subList(1, epochEnds.size())),
                imported)
            .expiredAt(now, ttl, keptSince);
  }
}
