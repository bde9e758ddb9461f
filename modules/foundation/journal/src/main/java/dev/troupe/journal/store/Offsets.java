package dev.troupe.journal.store;

import dev.troupe.journal.store.JournalRecord.Epoch;
import dev.troupe.log.lsm.BinarySearch;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apiguardian.api.API;

/**
 * Converts between positions in the log and the offsets that queries return. Immutable.
 *
 * <p>A position is used again when the log is restored from a copy, truncated or started on an
 * empty disk. A reader that resumed from such a position would skip events. So each process that
 * writes events starts an {@link Epoch}, which adds a larger, pseudorandom shift to its positions.
 * The valid offsets are thus a few ranges with wide gaps between them. An offset from another
 * history falls into a gap or past the end, and is rejected.
 *
 * <p>Positions before the first epoch have no shift: offsets stored before there were epochs stay
 * valid.
 */
@API(status = API.Status.INTERNAL)
public final class Offsets {

  /** The largest shift, reached after about 1.5 million epochs. Later epochs keep it. */
  public static final long MAX_SHIFT = 1L << 62;

  private static final long MIN_GAP = 1L << 40;
  private static final long MAX_GAP = 1L << 42;
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
  private static final Epoch UNSHIFTED = new Epoch(0, 0, false);

  private final List<Epoch> epochs;

  /** The epochs must be in ascending order. */
  Offsets(Collection<Epoch> epochs) {
    this.epochs = List.copyOf(epochs);
  }

  /** Returns the epochs in ascending order. */
  public List<Epoch> epochs() {
    return epochs;
  }

  /** Returns the offset that queries report for this position. */
  public long offsetOf(long position) {
    return position + epoch(floor(Epoch::start, position)).shift();
  }

  /**
   * Returns the position that this offset stands for.
   *
   * @param newest the last position of the log
   * @throws IllegalArgumentException if this journal cannot have issued the offset
   */
  public long positionOf(long offset, long newest) {
    int found = floor(epoch -> epoch.start() + epoch.shift(), offset);
    long position = offset - epoch(found).shift();
    boolean isInGap = found + 1 < epochs.size() && position >= epochs.get(found + 1).start();
    if (isInGap || position > newest) {
      throw new IllegalArgumentException(
          ("offset %d is unknown to this journal (last offset: %d). It belongs to another journal,"
                  + " or this one was restored or truncated since. Continuing could skip events:"
                  + " reset the reader's offset and rebuild its view")
              .formatted(offset, offsetOf(newest)));
    }
    return position;
  }

  /** Returns the shift of a new epoch. The seed must differ from one start to the next. */
  long nextShift(long seed) {
    // Fibonacci hashing: close seeds, such as clock readings, give unrelated gaps.
    long gap = MIN_GAP + ((seed * GOLDEN_RATIO) >>> 1) % (MAX_GAP - MIN_GAP);
    return Math.min(MAX_SHIFT, epoch(epochs.size() - 1).shift() + gap);
  }

  private Epoch epoch(int index) {
    return index < 0 ? UNSHIFTED : epochs.get(index);
  }

  /** Returns the index of the last epoch whose key is at most this value, or -1. */
  private int floor(ToLongFunction<Epoch> key, long value) {
    return BinarySearch.last(-1, epochs.size(), it -> key.applyAsLong(epochs.get(it)) <= value);
  }
}
