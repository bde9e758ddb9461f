package dev.troupe.core.runner;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;

/**
 * Applies a {@link CallLimit} to calls of type {@code C}. Times are monotonic nanoseconds.
 *
 * <p>Retries can have permits of their own; see {@link #forRetries}.
 */
final class Permits<C> {
  private record Grant(long number, long time, long timeout, boolean isProbe) {}

  /** What the calls of one dependency have shown, whichever permits they had. */
  private static final class Dependency {
    final Window ofFirstAttempts;
    final Window ofRetries;
    long grants;

    /** The grants up to this number have been overtaken. */
    long overtaken;

    /** The number of the latest grant whose first attempt has succeeded. */
    long latestSuccess;

    boolean wasHalved;

    Dependency(CallLimit limit) {
      this.ofFirstAttempts = new Window(limit.permits());
      this.ofRetries = new Window(limit.permits());
    }
  }

  private final CallLimit limit;
  private final Dependency dependency;
  private final boolean isForRetries;
  private final Window window;
  private final SequencedMap<C, Grant> holders = new LinkedHashMap<>();
  private final Map<C, Grant> stragglers = new LinkedHashMap<>();
  private long successes;

  /** The mean duration of about the last 64 successes. */
  private long callTime;

  /** The time of the last success or probe. */
  private long quietSince;

  Permits(CallLimit limit, long now) {
    this(limit, new Dependency(limit), /* isForRetries= */ false, now);
  }

  private Permits(CallLimit limit, Dependency dependency, boolean isForRetries, long now) {
    this.limit = limit;
    this.dependency = dependency;
    this.isForRetries = isForRetries;
    this.window = isForRetries ? dependency.ofRetries : dependency.ofFirstAttempts;
    this.quietSince = now;
  }

  /**
   * Returns separate permits for the retries of these calls. Their failures lower only their own
   * limit, so items that fail in every attempt cost new items nothing.
   */
  Permits<C> forRetries(long now) {
    return new Permits<>(limit, dependency, /* isForRetries= */ true, now);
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
      long openProbes = stragglers.values().stream().filter(it -> !isOvertaken(it)).count();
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
        && !isOvertaken(holders.firstEntry().getValue());
  }

  private boolean isOvertaken(Grant grant) {
    return grant.number() <= dependency.overtaken;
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
    holders.put(call, new Grant(++dependency.grants, now, timeout, isProbe));
  }

  /** Takes a call's permit back, if it has one. */
  void release(C call, boolean hasSucceeded, long now) {
    Grant grant = holders.containsKey(call) ? holders.remove(call) : stragglers.remove(call);
    if (grant != null && hasSucceeded) {
      succeeded(grant, now);
    } else if (grant != null && !limit.isStrict() && showsOverload(grant)) {
      dependency.ofRetries.failed(now - grant.time(), grant.timeout());
      if (!isForRetries) {
        window.failed(now - grant.time(), grant.timeout());
      }
    }
  }

  private void succeeded(Grant grant, long now) {
    long duration = now - grant.time();
    boolean isProof = grant.isProbe() && duration < limit.stragglerAfter().toNanos();
    long passed = grant.number() - (isProof ? 0 : 2L * limit.permits());
    dependency.overtaken = Math.max(dependency.overtaken, passed);
    if (!isForRetries) {
      dependency.latestSuccess = Math.max(dependency.latestSuccess, grant.number());
    }
    quietSince = now;
    callTime += (duration - callTime) / Math.min(++successes, 64);
    dependency.ofFirstAttempts.succeeded(duration, grant.timeout());
    dependency.ofRetries.succeeded(duration, grant.timeout());
    dependency.wasHalved &= isHalved(dependency.ofRetries);
  }

  /** If a retry fails although a later first attempt has succeeded, its item is the cause. */
  private boolean showsOverload(Grant failed) {
    return !isOvertaken(failed) && !(isForRetries && failed.number() < dependency.latestSuccess);
  }

  /** Takes back the permit of a call that was refused in time, which says nothing about load. */
  void releaseRefused(C call) {
    holders.remove(call);
    stragglers.remove(call);
  }

  /** Returns whether the dependency's queue has lowered the limit, so more calls would harm it. */
  boolean isOverloaded() {
    return window.isLoweredByQueueing();
  }

  boolean isForRetries() {
    return isForRetries;
  }

  boolean isSingle() {
    return limit.permits() == 1;
  }

  /** Returns whether timeouts have taken half of the permits or more. */
  boolean isHalved() {
    return isHalved(window);
  }

  private boolean isHalved(Window of) {
    return 2 * of.size() <= limit.permits();
  }

  /** Returns whether a limit has newly fallen to half. That of the retries counts all failures. */
  boolean hasNewlyHalved() {
    boolean isNew = isHalved(dependency.ofRetries) && !dependency.wasHalved;
    dependency.wasHalved |= isNew;
    return isNew;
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
