package dev.troupe.transactions.saga;

import java.util.ArrayList;
import java.util.List;

/**
 * The periods in which a shard is known to have run. Each incarnation of a shard has its own client
 * name, and a clock that does not jump, so the shard ran between two requests with the same name.
 * This needs no event of its own, which version 0.5 could not read after a rollback. Mutable.
 */
final class RunningTime {

  /** The times of an incarnation's first and last request, in epoch milliseconds. Stored. */
  record Period(String client, long first, long last) {}

  private final long ttlMillis;
  private final List<Period> periods = new ArrayList<>();

  RunningTime(long ttlMillis) {
    this.ttlMillis = ttlMillis;
  }

  void requested(String client, long at) {
    if (!periods.isEmpty() && periods.getLast().client().equals(client)) {
      periods.add(new Period(client, periods.removeLast().first(), at));
      return;
    }
    periods.add(new Period(client, at, at));
    while (lengthWithoutOldest() > ttlMillis) {
      periods.removeFirst();
    }
  }

  private long lengthWithoutOldest() {
    return periods.stream().skip(1).mapToLong(it -> it.last() - it.first()).sum();
  }

  /** Returns the milliseconds that the shard has run since a time, at least up to the TTL. */
  long since(long time) {
    long millis = 0;
    for (Period period : periods.reversed()) {
      millis += Math.max(0, period.last() - Math.max(period.first(), time));
      if (period.first() <= time) {
        break; // An earlier incarnation's clock may have been ahead.
      }
    }
    return millis;
  }

  List<Period> snapshot() {
    return List.copyOf(periods);
  }

  void restore(List<Period> stored) {
    periods.addAll(stored);
  }
}
