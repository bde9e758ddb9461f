package dev.troupe.core.runner;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** Applies a {@link CallLimit} to calls of type {@code C}. Times are monotonic nanoseconds. */
final class Permits<C> {
  private record Grant(long number, long time, long timeout, boolean isProbe) {}

  private final CallLimit limit;
  private final Window window;
  private final SequencedMap<C, Grant> holders = new LinkedHashMap<>();
  private final Map<C, Grant> stragglers = new LinkedHashMap<>();
  private long grants;
  private long successes;

  /** The mean duration of about the last 64 successes. */
  private long callTime;

  /** The grants up to this number have been overtaken. */
  private long overtaken;

  /** The time of the last success or probe. */
  private long quietSince;

  Permits(CallLimit limit, long now) {
    this.limit = limit;
    this.window = new Window(limit.permits());
    this.quietSince = now;
  }

  /** Returns whether a call can start, if necessary with the permit of a straggler. */
  boolean isAvailable(long now) {
    return nanosUntilAvailable(now).orElse(1) <= 0;
  }

  /** Returns how many calls can start without the permit of a straggler. */
  int free() {
    return Math.max(0, (int) Math.ceil(window.size()) - holders.size());
  }

  /** Returns when a permit is available; empty if a call must end first. */
  OptionalLong nanosUntilAvailable(long now) {
    if (holders.size() < window.size()) {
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
        && holders.size() >= window.size()
        && holders.firstEntry().getValue().number() > overtaken;
  }

  /** Grants a permit, which must be available. */
  void acquire(C call, long timeout, long now) {
    boolean isProbe = isNextAProbe();
    if (isProbe) {
      quietSince = now;
    }
    if (holders.size() >= window.size()) {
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
      callTime += (now - grant.time() - callTime) / Math.min(++successes, 64);
      window.succeeded(now - grant.time(), grant.timeout());
    } else if (grant != null && grant.number() > overtaken && !limit.isStrict()) {
      window.failed(now - grant.time(), grant.timeout());
    }
  }

  /** Takes back the permit of a call that was refused in time, which says nothing about load. */
  void releaseRefused(C call) {
    holders.remove(call);
    stragglers.remove(call);
  }

  boolean isSingle() {
    return limit.permits() == 1;
  }

  /** Returns whether timeouts have taken half of the permits or more. */
  boolean isHalved() {
    return 2 * window.size() <= limit.permits();
  }

  /** Returns whether this many calls are at least half of what the limit now allows. */
  boolean areHalfOrMore(int calls) {
    return 2 * calls >= window.size();
  }

  /** An outage is no backlog: what waits for its end is stored, and retried. */
  Backlog backlog(int waiting, long now) {
    boolean isHealthy = !isHalved() && now - quietSince < 4 * callTime;
    return isHealthy ? new Backlog(waiting, open(), Duration.ofNanos(callTime)) : Backlog.NONE;
  }

  int open() {
    return holders.size() + stragglers.size();
  }
}
