package dev.troupe.transactions.cqrs;

import dev.troupe.transactions.cqrs.FailedEvents.Stored;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeoutException;

/**
 * Applies the events of one generation, and keeps the calls that their transactions stop waiting
 * for. Such a <em>straggler</em> waits among the {@link FailedEvents}. Thread-safe.
 *
 * <ul>
 *   <li>If it has not used its connection, the call continues, and holds neither a connection nor a
 *       lock. When it needs one, it joins a later transaction.
 *   <li>Otherwise it is <em>evicted</em>: its transaction rolls back, to free the locks of the
 *       other events in it. After the call has ended, the event runs again in a transaction of its
 *       own.
 * </ul>
 */
final class Stragglers {
  private static final Duration MIN_WAIT = Duration.ofMillis(20);

  private final View view;
  private final ViewLimits limits;
  private final Generation generation;

  /** By ordinal. None of them has a connection. */
  private final Map<Long, EventCall> calls = new ConcurrentSkipListMap<>();

  private final Set<Long> evicted = new ConcurrentSkipListSet<>();
  private volatile boolean isClosed;

  Stragglers(View view, Generation generation) {
    this.view = view;
    this.limits = view.limits();
    this.generation = generation;
  }

  /**
   * Starts or continues the call of an event. It blocks.
   *
   * @return false if the event must wait, and has written nothing
   */
  boolean apply(Connection connection, Stored it, int attempt) throws EventFailure {
    if (isClosed) {
      throw new CancellationException("the view has stopped");
    }
    if (!canApply(it.ordinal())) {
      return false;
    }
    EventCall call = calls.remove(it.ordinal());
    if (call == null || call.connection().isRevoked()) {
      call = EventCall.start(view, generation, connection, it.event(), attempt);
    } else if (!call.hasEnded()) {
      call.connection().lend(connection);
    }
    if (view.isTotallyOrdered(generation)) {
      call.awaitEnd(connection, limits.transactionTime());
    } else if (wasEvicted(it.ordinal())) {
      if (!call.endsWithin(limits.databaseTimeout())) {
        throw evict(
            it,
            call,
            new TimeoutException(
                "The projection kept its transaction open for %s (troupe.cqrs.database-timeout)"
                    .formatted(limits.databaseTimeout())));
      }
    } else if (!call.endsWithin(firstWait(attempt)) && call.connection().takeBackIfUnused()) {
      keep(it, call);
      return false;
    } else if (!call.endsBeforeEviction(limits)) {
      throw evict(it, call, new EventFailure.Evicted());
    }
    call.requireSuccess(it);
    return true;
  }

  private EventFailure evict(Stored it, EventCall call, Exception cause) {
    call.discard();
    evicted.add(it.ordinal());
    keep(it, call);
    return new EventFailure(it, cause);
  }

  private void keep(Stored it, EventCall call) {
    calls.put(it.ordinal(), call);
    if (isClosed) {
      close();
    }
  }

  /** It shrinks, so that many events that hang delay the others little more than one does. */
  private Duration firstWait(int attempt) {
    return attempt > 1
        ? MIN_WAIT
        : Collections.max(List.of(MIN_WAIT, limits.stragglerAfter().dividedBy(calls.size() + 1L)));
  }

  /** Returns false while the event's call is busy, or no further call may start. */
  boolean canApply(long ordinal) {
    EventCall call = calls.get(ordinal);
    return call == null ? calls.size() < limits.maxStragglers() : call.isReady();
  }

  boolean contains(long ordinal) {
    return calls.containsKey(ordinal) || wasEvicted(ordinal);
  }

  boolean wasEvicted(long ordinal) {
    return evicted.contains(ordinal);
  }

  int count() {
    return calls.size() + evicted.size();
  }

  /** Returns the ordinals whose calls wait for a transaction, to use it or to record their end. */
  List<Long> ready() {
    calls.values().removeIf(it -> it.connection().isRevoked() && it.hasEnded());
    return calls.entrySet().stream()
        .filter(it -> it.getValue().isReady() && !wasEvicted(it.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Discards what is kept for an event that was applied or skipped. */
  void remove(long ordinal) {
    evicted.remove(ordinal);
    Optional.ofNullable(calls.remove(ordinal)).ifPresent(EventCall::discard);
  }

  /** Ends the calls, whose events the next writer finds in the database. */
  void close() {
    isClosed = true;
    calls.forEach(
        (ordinal, it) -> {
          remove(ordinal);
          it.call().interrupt();
        });
  }
}
