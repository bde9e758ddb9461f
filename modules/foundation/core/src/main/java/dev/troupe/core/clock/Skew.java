package dev.troupe.core.clock;

import dev.troupe.time.hybrid.HybridTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Tracks the offsets between this node's wall clock and other nodes', in milliseconds, as far as
 * messages prove them. A clock that seems behind may be correct, with a slow message. Only being
 * ahead can be proven, so each node reports it to the nodes that are ahead.
 */
final class Skew {

  private final int self;
  private final long max;
  private final Map<Integer, Long> apart = new ConcurrentSkipListMap<>();
  private volatile long before;

  /** The nodes whose clocks are ahead, and by how much. */
  private final NavigableMap<Integer, Integer> fast = new ConcurrentSkipListMap<>();

  private volatile int named;

  /**
   * @param max the maximum allowed offset between two clocks
   */
  Skew(int self, long max) {
    this.self = self;
    this.max = max;
  }

  void hear(ClockStamp stamp, long wall) {
    long ahead = stamp.wall() - wall;
    if (ahead > max / 2) {
      fast.put(stamp.origin(), Math.clamp(ahead, 0, Integer.MAX_VALUE));
    } else {
      fast.remove(stamp.origin());
    }
    long told = stamp.fast() == self ? stamp.by() : 0;
    apart.merge(stamp.origin(), Math.max(told, Math.max(0, ahead)), Math::max);
  }

  /** Creates a stamp that names one of the nodes that are ahead, in rotation. */
  ClockStamp stamp(HybridTime time, long wall) {
    Map.Entry<Integer, Integer> next = fast.higherEntry(named);
    Map.Entry<Integer, Integer> ahead = next == null ? fast.firstEntry() : next;
    if (ahead == null) { // the usual case
      return new ClockStamp(time, self, wall, 0, 0);
    }
    named = ahead.getKey();
    return new ClockStamp(time, self, wall, ahead.getKey(), ahead.getValue());
  }

  long largest() {
    return Math.max(largest(apart), before); // in the order in which forget() moves an offset
  }

  private static long largest(Map<Integer, Long> offsets) {
    return offsets.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** Returns whether this clock disagrees with most of the others. */
  boolean isOutlier() {
    long off = apart.values().stream().filter(by -> by > max).count();
    return apart.size() > 1 && off > apart.size() / 2;
  }

  /** Starts a new observation period, because a clock may have been corrected. */
  void forget() {
    var observed = new LinkedHashMap<>(apart);
    before = largest(observed);
    observed.forEach(apart::remove); // keeps an offset that was measured meanwhile
  }
}
