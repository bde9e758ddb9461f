package dev.troupe.transactions.passivation;

import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What an actor's state knows about its rows. A stored format.
 *
 * <p>Rows expire by the actor's running time. So a wrong clock expires nothing, and nor does an
 * outage, after which callers retry.
 *
 * @param version the number of changes; 0 while the actor uses no rows
 * @param items the number of idle items in rows
 * @param age for how long all incarnations of the actor had run at the last change, in milliseconds
 * @param epochEnds for each epoch after the expired one, the age by which its items had finished
 * @param imported after a migration, the sequence number of the last copy that was imported
 */
@API(status = API.Status.INTERNAL)
public record RowState(
    long version, long items, long age, long expiredEpoch, List<Long> epochEnds, long imported) {

  public static final RowState NONE = new RowState(0, 0, 0, 0, List.of(), 0);

  static final int EPOCHS_PER_TTL = 16;

  public boolean inUse() {
    return version > 0;
  }

  RowState changed(int addedItems) {
    return new RowState(version + 1, items + addedItems, age, expiredEpoch, epochEnds, imported);
  }

  RowState importedUpTo(long sequenceNr) {
    return new RowState(version, items, age, expiredEpoch, epochEnds, sequenceNr);
  }

  /** Returns whether finished items move to rows, which they do not during an import. */
  public boolean takesFinished() {
    return inUse() && imported == 0;
  }

  public long currentEpoch() {
    return expiredEpoch + epochEnds.size();
  }

  /** Returns a state whose current epoch has not ended. */
  RowState withOpenEpoch(long ttl) {
    if (!epochEnds.isEmpty() && age <= epochEnds.getLast()) {
      return this;
    }
    var ends = Stream.concat(epochEnds.stream(), Stream.of(age + ttl / EPOCHS_PER_TTL)).toList();
    return new RowState(version, items, age, expiredEpoch, ends, imported);
  }

  /** Returns the state at a later age. If the TTL was lowered, the current epoch ends sooner. */
  RowState agedTo(long later, long ttl) {
    var ends =
        epochEnds.stream()
            .dropWhile(it -> it + ttl <= later)
            .map(it -> Math.min(it, later + ttl / EPOCHS_PER_TTL))
            .toList();
    return new RowState(version, items, later, currentEpoch() - ends.size(), ends, imported);
  }
}
