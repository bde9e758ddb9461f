package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.journal.EventCodec;
import dev.troupe.transactions.cqrs.FailedEvents.Head;
import dev.troupe.transactions.cqrs.FailedEvents.Stored;
import dev.troupe.transactions.jdbc.Sql;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.offsets.UnreadableEvents;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.apache.pekko.persistence.query.EventEnvelope;

/**
 * Applies events to one generation, one call at a time. An event that fails moves to the {@link
 * FailedEvents}, with the later ones of its persistence id, and is retried from there. That is a
 * commit too, so nothing is blamed on an event while the database is down.
 */
final class EventWriter {

  /** Retries that fail may take one part in this many of the time. New events wait meanwhile. */
  private static final int TIME_PER_FAILURE = 10;

  /** A failure that uses up no attempt is followed by the delay of this one. */
  private static final int UNCOUNTED_ATTEMPT = 4;

  /** The projection has failed for an event, and the transaction is rolled back. */
  private static final class EventFailure extends SQLException {
    final long ordinal;
    final String event;

    EventFailure(Stored it, Throwable cause) {
      super("the projection failed at " + describe(it), cause);
      this.ordinal = it.ordinal();
      this.event = describe(it);
    }

    private static String describe(Stored it) {
      return "event %d of %s".formatted(it.event().sequenceNr(), it.event().persistenceId());
    }
  }

  private final View view;
  private final Generations database;
  private final Projection projection;
  private final Generation generation;
  private final boolean isTotallyOrdered;
  private final EventCodec codec;
  private final RandomGenerator jitter;

  /** The ordinals whose threads were abandoned and have not returned. They get no second thread. */
  private final Set<Long> hanging = new ConcurrentSkipListSet<>();

  private volatile CompletableFuture<Generation> call;
  private volatile boolean hasWaiting;
  private volatile long retryNotBefore = Long.MIN_VALUE;

  EventWriter(View view, Generation generation) {
    this.view = view;
    this.database = view.database();
    this.projection = view.versions().get(generation.version());
    this.generation = generation;
    this.isTotallyOrdered = !view.isOfExtension() || projection.needsTotalOrder();
    this.codec = view.codec();
    this.jitter = view.node().random("view-" + generation.schema());
  }

  /** Returns where to resume. It blocks. */
  Cursor resume() throws SQLException {
    hasWaiting =
        database.transact((connection, views) -> FailedEvents.exist(connection, views, generation));
    return database.resume(generation);
  }

  boolean hasWaiting() {
    return hasWaiting;
  }

  /** Applies or stores each event, and advances the cursor. */
  CompletionStage<Generation> write(Generation before, List<EventEnvelope> batch) {
    return start(() -> writeAll(before, batch));
  }

  /** Events that hang take at most one of the threads that all views and queries share. */
  private CompletionStage<Generation> start(Callable<Generation> work) {
    call = new CompletableFuture<>();
    return (hanging.isEmpty() ? view.blocking() : view.blocking().withSpareThreads())
        .complete(call, work);
  }

  /**
   * After a failure, the events up to the failed one are written again. No savepoints are needed.
   */
  private Generation writeAll(Generation before, List<EventEnvelope> batch) throws SQLException {
    Generation now = before;
    EventFailure failure = null;
    int step = batch.size();
    long retried = 0;
    for (int done = 0; done < batch.size() && now.state() != Generation.State.REPLACED; ) {
      int count =
          failure == null
              ? Math.min(step, batch.size() - done)
              : (int) (failure.ordinal - now.events());
      try {
        now = writeOnce(now, batch.subList(done, done + count), failure);
        done += count;
        failure = null;
      } catch (SQLException e) {
        if (isTotallyOrdered) {
          throw e;
        }
        if (e instanceof EventFailure failed) {
          // After a deadlock or a lost connection, a second attempt preserves the order.
          failure = Sql.isOutage(failed) && failed.ordinal > retried ? null : failed;
          retried = Math.max(retried, failed.ordinal);
        } else if (!isDeferred(e) || count == 1 && failure != null) {
          throw e;
        } else {
          step = 1;
          failure =
              count > 1 ? null : new EventFailure(new Stored(now.events() + 1, batch.get(done)), e);
        }
      }
    }
    return now;
  }

  /**
   * A deferred constraint or a swallowed error fails the transaction after the projection has
   * returned.
   */
  private static boolean isDeferred(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("23...|25P02|P0001");
  }

  /**
   * @param failure of the last event, which is therefore stored; or null
   */
  private Generation writeOnce(Generation before, List<EventEnvelope> events, EventFailure failure)
      throws SQLException {
    if (failure != null && !hasWaiting) {
      database.transact((connection, views) -> failed(connection).create());
      hasWaiting = true;
    }

    Generations.Handler handler =
        (connection, event, ordinal) -> {
          var it = new Stored(ordinal, event);
          if (failure != null && failure.ordinal == it.ordinal()) {
            failed(connection).begin(it);
            record(connection, failure, 0);
          }
          if (!hasWaiting || !failed(connection).append(it, codec)) {
            apply(connection, it);
          }
        };
    return database.apply(handler, before, events, hasWaiting);
  }

  private void apply(Connection connection, Stored it) throws EventFailure {
    Throwable failure = isTotallyOrdered ? attempt(connection, it) : attemptInTime(connection, it);
    if (failure != null) {
      throw new EventFailure(it, failure);
    }
  }

  /** Returns the failure, or null. */
  private Throwable attempt(Connection connection, Stored it) {
    return Callbacks.call(
        () -> {
          projection.apply(connection, UnreadableEvents.requireReadable(it.event()));
          return null;
        },
        failure -> failure);
  }

  private Throwable attemptInTime(Connection connection, Stored it) {
    if (hanging.contains(it.ordinal())) {
      return timeout();
    }
    var current = call;
    Runnable abandon =
        () -> {
          hanging.add(it.ordinal());
          current.completeExceptionally(new EventFailure(it, timeout()));
        };
    try (var watchdog =
        new Watchdog(view.system(), connection, view.blocking().applyTimeout(), abandon)) {
      Throwable failure = attempt(watchdog.connection(), it);
      if (!watchdog.hasExpired()) {
        return failure;
      }
      if (current.isDone()) {
        throw new CancellationException("another thread has taken over from this abandoned one");
      }
      var timeout = timeout();
      Optional.ofNullable(failure).ifPresent(timeout::addSuppressed);
      return timeout;
    } finally {
      hanging.remove(it.ordinal());
    }
  }

  private TimeoutException timeout() {
    return new TimeoutException(
        "The projection did not return within %s (troupe.cqrs.apply-timeout)"
            .formatted(view.blocking().applyTimeout()));
  }

  private int record(Connection connection, EventFailure failure, int attemptsBefore)
      throws SQLException {
    Throwable cause = failure.getCause();
    var policy = projection.retryPolicy();
    boolean isCounted = !(cause instanceof JsonValues.UnreadableException) && !Sql.isOutage(cause);
    int attempts = attemptsBefore + (isCounted ? 1 : 0);
    boolean isDead = isCounted && !policy.retries(attempts, cause);
    Duration delay =
        isDead ? Duration.ZERO : policy.delay(isCounted ? attempts : UNCOUNTED_ATTEMPT, jitter);
    view.failures()
        .attemptFailed(
            "%s (id %s)".formatted(failure.event, FailedEvents.id(generation, failure.ordinal)),
            cause);
    String reason = failure.event + ": " + FailureReporter.reason(cause);
    return failed(connection)
        .failed(failure.ordinal, attempts, isDead, view.node().wall().now().plus(delay), reason);
  }

  /**
   * Retries the events that are due, and skips expired dead letters. The progress stays the same.
   */
  CompletionStage<Generation> retry(Generation progress) {
    if (!hasWaiting || nanos() < retryNotBefore) {
      return CompletableFuture.completedStage(progress);
    }
    return start(() -> retryDue(progress));
  }

  private Generation retryDue(Generation progress) throws SQLException {
    long interval = view.settings().pause().toNanos();
    long start = nanos();
    long failing = 0;
    var due = new ArrayDeque<Head>();
    for (boolean hasApplied = true;
        nanos() - start < interval / 2 && failing * TIME_PER_FAILURE < interval; ) {
      if (due.isEmpty() && hasApplied) {
        due.addAll(
            database.transact(
                (connection, views) -> expireAndListDue(connection, views, progress)));
        hasApplied = false;
      }
      if (due.isEmpty()) {
        break;
      }
      long before = nanos();
      if (retry(due.remove(), view.settings().batch())) {
        hasApplied = true;
      } else {
        failing += nanos() - before;
      }
    }
    retryNotBefore = start + failing * TIME_PER_FAILURE;
    return progress;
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
    return failed.due(now, view.settings().batch());
  }

  /** Applies a head and up to {@code max} events with it. Returns false if the head fails. */
  private boolean retry(Head head, int max) throws SQLException {
    var tried = new ArrayList<Stored>();
    try {
      return database.write(
          generation,
          Connection.TRANSACTION_READ_COMMITTED,
          (connection, views) -> {
            if (failed(connection).lock(head)) {
              // A head that has failed before probably fails again, so the others are not loaded.
              for (Stored it :
                  failed(connection).events(head, head.reason().isEmpty() ? max : 1, codec)) {
                tried.add(it);
                apply(connection, it);
              }
              failed(connection).remove(head, tried.getLast().ordinal());
            }
            return true;
          });
    } catch (SQLException e) {
      if (!(e instanceof EventFailure) && !isDeferred(e)) {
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

  /** Fails if taking over would remove events from the view. It blocks. */
  void requireServedEvents() throws SQLException {
    var all = hasWaiting ? database.all() : List.<Generation>of();
    var serving = all.stream().filter(Generations::serves).findFirst().orElse(null);
    if (serving == null || serving.source().equals("reset")) {
      return;
    }
    Head missing =
        database.transact(
            (connection, views) -> {
              boolean hasFailed = FailedEvents.exist(connection, views, serving);
              for (Head head : failed(connection).headsUpTo(serving.events())) {
                if (!hasFailed || !new FailedEvents(connection, serving).contains(head)) {
                  return head;
                }
              }
              return null;
            });
    if (missing != null) {
      throw new IllegalStateException(
          "Generation %d does not take over: it fails for the event with id %s, and the serving one does not. Fix the projection, or drop that id with 'troupe view drop'"
              .formatted(generation.number(), FailedEvents.id(generation, missing.ordinal())));
    }
  }

  private FailedEvents failed(Connection connection) {
    return new FailedEvents(connection, generation);
  }

  private long nanos() {
    return view.node().monotonic().nanos();
  }
}
