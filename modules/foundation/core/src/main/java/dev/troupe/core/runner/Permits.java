package dev.troupe.core.runner;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** Applies a {@link CallLimit} to calls of type {@code C}. Times are monotonic nanoseconds. */
final class Permits<C> {
  private record Grant(long number, long time, long timeout, boolean isProbe) {}

  private final CallLimit limit;
  private final SequencedMap<C, Grant> holders = new LinkedHashMap<>();
  private final Map<C, Grant> stragglers = new LinkedHashMap<>();
  private long grants;

  /** The number of permits, less those that timeouts have taken. */
  private double window;

  /** The latency without queueing: the shortest since the window was full size, or one call. */
  private long baseline = Long.MAX_VALUE;

  /** The grants up to this number have been overtaken. */
  private long overtaken;

  /** The time of the last success or probe. */
  private long quietSince;

  Permits(CallLimit limit, long now) {
    this.limit = limit;
    this.window = limit.permits();
    this.quietSince = now;
  }

  /** Returns whether a call can start, if necessary with the permit of a straggler. */
  boolean isAvailable(long now) {
    return nanosUntilAvailable(now).orElse(1) <= 0;
  }

  /** Returns how many calls can start without the permit of a straggler. */
  int free() {
    return Math.max(0, (int) Math.ceil(window) - holders.size());
  }

  /** Returns when a permit is available; empty if a call must end first. */
  OptionalLong nanosUntilAvailable(long now) {
    if (holders.size() < window) {
      return OptionalLong.of(0);
    }
    if (stragglers.size() >= limit.maxStragglers()) {
      return OptionalLong.empty();
    }
    long after = limit.stragglerAfter().toNanos();
    long age = now - holders.firstEntry().getValue().time();
    long left;
    if (isNextAProbe()) {
      long openProbes = stragglers.values().stream().filter(it -> it.number() > overtaken).count();
      left = after * (1 + openProbes) - Math.min(age, now - quietSince);
    } else {
      left = (limit.permits() == 1 ? after : after / 10) - age;
    }
    return OptionalLong.of(Math.max(0, left));
  }

  /** Returns whether nothing shows yet if the open calls hang, or their dependency is slow. */
  boolean isNextAProbe() {
    return limit.permits() > 1
        && holders.size() >= window
        && holders.firstEntry().getValue().number() > overtaken;
  }

  /** Grants a permit, which must be available. */
  void acquire(C call, long timeout, long now) {
    boolean isProbe = isNextAProbe();
    if (isProbe) {
      quietSince = now;
    }
    if (holders.size() >= window) {
      var oldest = holders.pollFirstEntry();
      stragglers.put(oldest.getKey(), oldest.getValue());
    }
    holders.put(call, new Grant(++grants, now, timeout, isProbe));
  }

  /** Takes a call's permit back, if it has one. */
  void release(C call, boolean hasSucceeded, long now) {
    Grant grant = holders.containsKey(call) ? holders.remove(call) : stragglers.remove(call);
    if (grant != null && hasSucceeded) {
      boolean isProof = grant.isProbe() && now - grant.time() < limit.stragglerAfter().toNanos();
      overtaken = Math.max(overtaken, grant.number() - (isProof ? 0 : 2L * limit.permits()));
      quietSince = now;
      adaptWindow(now - grant.time(), grant.timeout());
    } else if (grant != null
        && now - grant.time() >= grant.timeout()
        && grant.number() > overtaken
        && limit.maxStragglers() > 0) {
      window = Math.max(1, window - 1);
    }
  }

  /**
   * Widens a narrowed window while queueing uses under a third of the time that the timeout leaves.
   * The window doubles before its effect shows.
   */
  private void adaptWindow(long latency, long timeout) {
    baseline = window <= 1 || window >= limit.permits() ? latency : Math.min(baseline, latency);
    if (window < limit.permits()) {
      boolean hasHeadroom = latency - baseline <= Math.max(0, timeout - baseline) / 3;
      window = Math.clamp(window + (hasHeadroom ? 1 : -0.25), 1, limit.permits());
    }
  }

  int open() {
    return holders.size() + stragglers.size();
  }
}
