package dev.troupe.transactions.cqrs;

import dev.troupe.journal.EventCodec;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.transactions.cqrs.FailedEvents.Head;
import dev.troupe.transactions.cqrs.FailedEvents.Stored;
import dev.troupe.transactions.offsets.Cursor;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.query.EventEnvelope;

/**
 * Applies events to one generation, one call at a time. An event that fails or is slow moves to the
 * {@link FailedEvents}, with the later ones of its persistence id, and is retried from there. That
 * is a commit too, so nothing is blamed on an event while the database is down.
 */
final class EventWriter {

  private final View view;
  private final Generations database;
  private final Generation generation;
  private final boolean isTotallyOrdered;
  private final EventCodec codec;
  private final Stragglers stragglers;
  private final EventRetries retries;

  /** With a total order: the event that has failed last, and how often. */
  private long failedOrdinal;

  private int failedAttempts;

  EventWriter(View view, Generation generation) {
    this.view = view;
    this.database = view.database();
    this.generation = generation;
    this.isTotallyOrdered = view.isTotallyOrdered(generation);
    this.codec = view.codec();
    this.stragglers = new Stragglers(view, generation);
    this.retries = new EventRetries(view, generation, stragglers);
  }

  /** Returns where to resume. */
  CompletionStage<Cursor> resume() {
    return inTurn(
        () -> {
          retries.recover();
          return database.resume(generation);
        });
  }

  boolean hasWaiting() {
    return retries.hasWaiting();
  }

  /** Applies or stores each event, and advances the cursor. */
  CompletionStage<Generation> write(Generation before, List<EventEnvelope> batch) {
    return inTurn(() -> writeAll(before, batch));
  }

  /** Continues with the events that wait. The progress stays the same. */
  CompletionStage<Generation> retry(Generation progress) {
    if (!hasWaiting() && stragglers.ready().isEmpty()) {
      return CompletableFuture.completedStage(progress);
    }
    return inTurn(
        () -> {
          retries.continueStragglers(progress);
          retries.retryDue(progress);
          return progress;
        });
  }

  /** Ends the stragglers, which would otherwise wait for a transaction indefinitely. */
  void close() {
    stragglers.close();
  }

  private <T> CompletionStage<T> inTurn(Callable<T> work) {
    return view.runners().inTurn(generation.schema(), work);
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
      retries.continueStragglers(now);
      int count =
          failure == null
              ? Math.min(step, batch.size() - done)
              : (int) (failure.ordinal - now.events());
      try {
        long read = now.events();
        now = writeOnce(now, batch.subList(done, done + count), failure);
        done += (int) (now.events() - read);
        failure = failure != null && failure.ordinal > now.events() ? failure : null;
        view.stall().progressed();
      } catch (SQLException e) {
        if (isTotallyOrdered) {
          if (e instanceof EventFailure failed) {
            failedAttempts = attempt(failed.ordinal);
            failedOrdinal = failed.ordinal;
          }
          throw e;
        }
        if (e instanceof EventFailure failed) {
          // After a deadlock or a lost connection, a second attempt preserves the order.
          failure = failed.isOutage() && failed.ordinal > retried ? null : failed;
          retried = Math.max(retried, failed.ordinal);
        } else if (!EventFailure.isDeferred(e) || count == 1 && failure != null) {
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
   * Writes a prefix of the events in one transaction.
   *
   * @param failure of the last event, which is therefore stored; or null
   */
  private Generation writeOnce(Generation before, List<EventEnvelope> events, EventFailure failure)
      throws SQLException {
    long first = before.events() + 1;
    if (failure != null || stragglers.contains(first) || !stragglers.canApply(first)) {
      retries.prepare();
    }
    var deadline = Deadline.in(view.node().monotonic(), view.limits().transactionTime());
    Generations.Handler handler =
        (connection, event, ordinal) ->
            (ordinal == first || !deadline.hasPassed())
                && applyOrStore(connection, new Stored(ordinal, event), failure);
    return database.apply(handler, before, events, hasWaiting(), retries.isolation());
  }

  /** Returns false if the event must wait, and this transaction is not prepared to store it. */
  private boolean applyOrStore(Connection connection, Stored it, EventFailure failure)
      throws SQLException {
    var failed = failed(connection);
    if (hasWaiting() && failed.append(it, codec)) {
      return true;
    }
    boolean hasFailed = failure != null && failure.ordinal == it.ordinal();
    if (!hasFailed
        && !stragglers.contains(it.ordinal())
        && stragglers.apply(connection, it, attempt(it.ordinal()))) {
      return true;
    }
    if (!hasWaiting()) {
      return false;
    }
    failed.begin(it);
    if (hasFailed) {
      retries.record(connection, failure, 0);
    } else {
      failed.slow(it.ordinal(), it.describe(), 0);
    }
    return failed.append(it, codec);
  }

  private int attempt(long ordinal) {
    return ordinal == failedOrdinal ? failedAttempts + 1 : 1;
  }

  /** Fails if taking over would remove events from the view. It blocks. */
  void requireServedEvents() throws SQLException {
    var all = hasWaiting() ? database.all() : List.<Generation>of();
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
          "Generation %d does not take over: it fails or still waits for the event with id %s, and the serving one does not. Fix the projection, or drop that id with 'troupe view drop'"
              .formatted(generation.number(), FailedEvents.id(generation, missing.ordinal())));
    }
  }

  private FailedEvents failed(Connection connection) {
    return new FailedEvents(connection, generation);
  }
}
