package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.sql.Sql;
import dev.troupe.journal.EventCodec;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.transactions.cqrs.FailedEvents.Head;
import dev.troupe.transactions.cqrs.FailedEvents.Stored;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Applies the {@link FailedEvents} of one generation, in the turn of its {@link EventWriter}. All
 * methods that use the database block.
 *
 * <p>One evicted {@linkplain Stragglers straggler} at a time runs in the background. All
 * transactions are serializable meanwhile, so that no update is lost. If it conflicts with other
 * events, it takes the writer's turn the next time.
 */
final class EventRetries {
  /** Retries that fail may take one part in this many of the time. New events wait meanwhile. */
  private static final int TIME_PER_FAILURE = 10;

  /** A failure that uses up no attempt is followed by the delay of this one. */
  private static final int UNCOUNTED_ATTEMPT = 4;

  private static final long NONE = -1;

  private final View view;
  private final Generations database;
  private final Generation generation;
  private final Stragglers stragglers;
  private final EventCodec codec;
  private final RandomGenerator jitter;
  private final Set<Long> conflicting = new ConcurrentSkipListSet<>();
  private volatile long inBackground = NONE;
  private volatile boolean hasWaiting;
  private volatile long retryNotBefore = Long.MIN_VALUE;

  EventRetries(View view, Generation generation, Stragglers stragglers) {
    this.view = view;
    this.database = view.database();
    this.generation = generation;
    this.stragglers = stragglers;
    this.codec = view.codec();
    this.jitter = view.node().random("view-" + generation.schema());
  }

  void recover() throws SQLException {
    hasWaiting =
        database.transact((connection, views) -> FailedEvents.exist(connection, views, generation));
  }

  /** Must precede a transaction that stores an event. */
  void prepare() throws SQLException {
    if (!hasWaiting) {
      database.transact((connection, views) -> failed(connection).create());
      hasWaiting = true;
    }
  }

  boolean hasWaiting() {
    return hasWaiting;
  }

  /** Returns the isolation level for a transaction that applies events. */
  int isolation() {
    return inBackground == NONE
        ? Connection.TRANSACTION_READ_COMMITTED
        : Connection.TRANSACTION_SERIALIZABLE;
  }

  int record(Connection connection, EventFailure failure, int attemptsBefore) throws SQLException {
    Throwable cause = failure.getCause();
    if (cause instanceof EventFailure.Evicted) {
      return failed(connection).slow(failure.ordinal, failure.event, attemptsBefore);
    }
    var policy = view.versions().get(generation.version()).retryPolicy();
    boolean isCounted = !(cause instanceof JsonValues.UnreadableException) && !failure.isOutage();
    int attempts = attemptsBefore + (isCounted ? 1 : 0);
    boolean isDead = isCounted && !policy.retries(attempts, cause);
    Duration delay =
        isDead ? Duration.ZERO : delay(policy, isCounted ? attempts : UNCOUNTED_ATTEMPT);
    view.failures()
        .attemptFailed(
            "%s (id %s)".formatted(failure.event, FailedEvents.id(generation, failure.ordinal)),
            cause);
    String reason = failure.event + ": " + FailureReporter.reason(cause);
    return failed(connection)
        .failed(failure.ordinal, attempts, isDead, view.node().wall().now().plus(delay), reason);
  }

  private synchronized Duration delay(RetryPolicy policy, int attempt) {
    return policy.delay(attempt, jitter);
  }

  /** Gives a transaction to each straggler that waits for one. */
  void continueStragglers(Generation progress) throws SQLException {
    for (long ordinal : stragglers.ready()) {
      if (ordinal <= progress.events()) { // Otherwise its batch has not committed yet.
        Optional<Head> head =
            hasWaiting
                ? database.transact((connection, views) -> failed(connection).head(ordinal))
                : Optional.empty();
        if (head.isPresent()) {
          retry(head.get(), 1);
        } else {
          stragglers.remove(ordinal);
        }
      }
    }
  }

  /** Retries the events that are due, and skips expired dead letters. */
  void retryDue(Generation progress) throws SQLException {
    long start = nanos();
    if (!hasWaiting || start < retryNotBefore) {
      return;
    }
    long interval = view.settings().pause().toNanos();
    long failing = 0;
    var due = new ArrayDeque<Head>();
    for (boolean hasApplied = true;
        nanos() - start < interval / 2 && failing * TIME_PER_FAILURE < interval; ) {
      if (due.isEmpty() && hasApplied) {
        long busy = inBackground; // Its row may change after it is read.
        due.addAll(
            database.transact(
                (connection, views) -> expireAndListDue(connection, views, progress)));
        due.removeIf(it -> it.ordinal() == busy || !stragglers.canApply(it.ordinal()));
        hasApplied = false;
      }
      if (due.isEmpty()) {
        break;
      }
      Head head = due.remove();
      long before = nanos();
      // A head that has failed before probably fails again, so the others are not loaded.
      boolean isAlone = !head.reason().isEmpty() || stragglers.contains(head.ordinal());
      if (stragglers.wasEvicted(head.ordinal()) && !conflicting.remove(head.ordinal())) {
        retryInBackground(head);
      } else if (retry(head, isAlone ? 1 : view.settings().batch())) {
        hasApplied = true;
      } else if (head.attempts() > 0 || !stragglers.contains(head.ordinal())) {
        failing += nanos() - before;
      }
    }
    retryNotBefore = start + failing * TIME_PER_FAILURE;
  }

  private List<Head> expireAndListDue(Connection connection, String views, Generation progress)
      throws SQLException {
    var failed = failed(connection);
    Instant now = view.node().wall().now();
    var retention = view.projection().deadLetterRetention().map(TimeUnit.MILLISECONDS::convert);
    if (retention.isPresent()) {
      for (Head expired :
          failed.deadSince(now.toEpochMilli() - retention.get(), view.settings().batch())) {
        failed.skip(expired);
      }
    }
    hasWaiting = failed.waiting() > 0;
    if (!hasWaiting) {
      Generations.clearWaiting(connection, views, progress);
    }
    return failed.due(now, view.settings().batch() + stragglers.count());
  }

  private void retryInBackground(Head head) {
    if (inBackground != NONE) {
      return;
    }
    inBackground = head.ordinal();
    view.runners()
        .sql(() -> retry(head, 1))
        .whenComplete(
            (isApplied, failure) -> {
              if (failure != null) {
                view.failures()
                    .attemptFailed("id " + FailedEvents.id(generation, head.ordinal()), failure);
              }
              inBackground = NONE;
            });
  }

  /** Applies up to {@code max} events from a head. Returns false if the head still waits. */
  private boolean retry(Head head, int max) throws SQLException {
    var tried = new ArrayList<Stored>();
    try {
      boolean isDone =
          database.write(
              generation,
              isolation(),
              (connection, views) -> applyFrom(connection, head, max, tried));
      if (isDone) {
        stragglers.remove(head.ordinal());
      }
      return isDone;
    } catch (SQLException e) {
      if (head.ordinal() == inBackground && Sql.isConflict(e)) {
        conflicting.add(head.ordinal());
        return false;
      }
      if (!(e instanceof EventFailure) && !EventFailure.isDeferred(e)) {
        throw e;
      }
      if (tried.size() > 1) {
        return retry(head, e instanceof EventFailure ? tried.size() - 1 : tried.size() / 2);
      }
      var failure = e instanceof EventFailure it ? it : new EventFailure(tried.getFirst(), e);
      database.transact((connection, views) -> record(connection, failure, head.attempts()));
      return false;
    }
  }

  private boolean applyFrom(Connection connection, Head head, int max, List<Stored> tried)
      throws SQLException {
    var failed = failed(connection);
    var events = failed.events(head, max, codec);
    if (events.isEmpty() || events.getFirst().ordinal() != head.ordinal()) {
      return true; // It was skipped meanwhile.
    }
    var deadline = Deadline.in(view.node().monotonic(), view.limits().transactionTime());
    for (Stored it : events) {
      boolean isHead = tried.isEmpty();
      if (!isHead && (deadline.hasPassed() || stragglers.contains(it.ordinal()))) {
        break;
      }
      tried.add(it);
      if (!stragglers.apply(connection, it, isHead ? head.attempts() + 1 : 1)) {
        tried.removeLast();
        break;
      }
    }
    if (tried.isEmpty()) {
      return false;
    }
    // The head is locked last, so that a slow event does not block the writer or an operator.
    if (failed.lock(head)) {
      failed.remove(head, tried.getLast().ordinal());
    } else {
      connection.rollback();
    }
    return true;
  }

  private FailedEvents failed(Connection connection) {
    return new FailedEvents(connection, generation);
  }

  private long nanos() {
    return view.node().monotonic().nanos();
  }
}
