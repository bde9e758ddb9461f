package dev.troupe.core.runner;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/**
 * The calls that wait for a permit. They start in order, with two exceptions that keep items which
 * fail again and again from delaying the others. Retries get at most half of the permits while a
 * first attempt waits. And once failures have halved the limit, every second permit goes to the
 * newest first attempt, whose success raises the limit again.
 */
final class WaitingCalls<C> {
  private final Permits<C> permits;
  private final SequencedSet<C> all = new LinkedHashSet<>();
  private final SequencedSet<C> firstAttempts = new LinkedHashSet<>();
  private final Set<C> openRetries = new LinkedHashSet<>();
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
  void remove(C call) {
    all.remove(call);
    firstAttempts.remove(call);
    openRetries.remove(call);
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
  C take() {
    C call = next();
    all.remove(call);
    if (!firstAttempts.remove(call)) {
      openRetries.add(call);
    }
    return call;
  }

  private C next() {
    if (permits.isNextAProbe()) {
      return all.getLast();
    } else if (firstAttempts.isEmpty()) {
      return all.getFirst();
    }
    wasNewest = permits.isHalved() && !wasNewest;
    if (wasNewest) {
      return firstAttempts.getLast();
    }
    return permits.areHalfOrMore(openRetries.size()) ? firstAttempts.getFirst() : all.getFirst();
  }
}
