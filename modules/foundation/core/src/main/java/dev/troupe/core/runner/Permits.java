package dev.troupe.core.runner;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** Applies a {@link CallLimit} to calls of type {@code C}. Times are monotonic nanoseconds. */
final class Permits<C> {
  private record Grant(long number, long time) {}

  private final CallLimit limit;
  private final SequencedMap<C, Grant> holders = new LinkedHashMap<>();
  private final Map<C, Grant> stragglers = new LinkedHashMap<>();
  private long grants;
  private long latestSuccessfulGrant;
  private long lastSuccessAt;

  Permits(CallLimit limit, long now) {
    this.limit = limit;
    this.lastSuccessAt = now;
  }

  /** Returns whether a call can start, if necessary with the permit of a straggler. */
  boolean isAvailable(long now) {
    return nanosUntilAvailable(now).orElse(1) <= 0;
  }

  /** Returns when a permit is available; empty if a call must end first. */
  OptionalLong nanosUntilAvailable(long now) {
    if (holders.size() < limit.permits()) {
      return OptionalLong.of(0);
    }
    Grant oldest = holders.firstEntry().getValue();
    long age = now - oldest.time();
    boolean isOvertaken = latestSuccessfulGrant - oldest.number() >= 2L * limit.permits();
    if (stragglers.size() >= limit.maxStragglers() / (isOvertaken ? 1 : 4)) {
      return OptionalLong.empty();
    }
    long after = limit.stragglerAfter().toNanos();
    long left = isOvertaken ? after / 10 - age : after - Math.min(age, now - lastSuccessAt);
    return OptionalLong.of(Math.max(0, left));
  }

  /** Grants a permit, which must be available. */
  void acquire(C call, long now) {
    if (holders.size() >= limit.permits()) {
      var oldest = holders.pollFirstEntry();
      stragglers.put(oldest.getKey(), oldest.getValue());
    }
    holders.put(call, new Grant(++grants, now));
  }

  /** Takes a call's permit back, if it has one. */
  void release(C call, boolean hasSucceeded, long now) {
    Grant grant = holders.containsKey(call) ? holders.remove(call) : stragglers.remove(call);
    if (grant != null && hasSucceeded) {
      latestSuccessfulGrant = Math.max(latestSuccessfulGrant, grant.number());
      lastSuccessAt = now;
    }
  }

  int open() {
    return holders.size() + stragglers.size();
  }
}
