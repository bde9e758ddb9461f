package dev.troupe.core.runner;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * The calls that wait for a permit. They start in order, with two exceptions that keep items which
 * fail again and again from delaying the others. Retries get at most half of the permits while a
 * first attempt waits, or a single permit for half of the time. And once failures have halved the
 * limit, every second permit goes to the newest first attempt, whose success raises the limit
 * again.
 */
final class WaitingCalls<C> {
  private final Permits<C> permits;
  private final SequencedSet<C> all = new LinkedHashSet<>();
  private final SequencedSet<C> firstAttempts = new LinkedHashSet<>();

  /** With the times at which they started, in monotonic nanoseconds. */
  private final Map<C, Long> openRetries = new LinkedHashMap<>();

  private long retriesYieldUntil = Long.MIN_VALUE;
  private boolean wasNewest;

  WaitingCalls(Permits<C> permits) {
    this.permits = permits;
  }

  void add(C call, boolean isFirstAttempt) {
    all.add(call);
    if (isFirstAttempt) {
      firstAttempts.add(call);
    }
  }

  /** Forgets a call that has ended or was withdrawn. */
  void remove(C call, long now) {
    all.remove(call);
    firstAttempts.remove(call);
    Long started = openRetries.remove(call);
    if (started != null && permits.isSingle()) {
      retriesYieldUntil = now + (now - started);
    }
  }

  /** Returns whether retries have their share, so that a first attempt would precede them. */
  boolean prefersFirstAttempt(long now) {
    return permits.areHalfOrMore(openRetries.size()) || now < retriesYieldUntil;
  }

  int size() {
    return all.size();
  }

  int firstAttempts() {
    return firstAttempts.size();
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  /** Removes the call that gets the next permit. */
  C take(long now) {
    C call = next(now);
    all.remove(call);
    if (!firstAttempts.remove(call)) {
      openRetries.put(call, now);
    }
    return call;
  }

  private C next(long now) {
    if (permits.isNextAProbe()) {
      return all.getLast();
    } else if (firstAttempts.isEmpty()) {
      return all.getFirst();
    }
    wasNewest = permits.isHalved() && !wasNewest;
    if (wasNewest) {
      return firstAttempts.getLast();
    }
    return prefersFirstAttempt(now) ? firstAttempts.getFirst() : all.getFirst();
  }
}
