package dev.troupe.transactions.cqrs;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Call;
import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.cqrs.FailedEvents.Stored;
import dev.troupe.transactions.offsets.UnreadableEvents;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.query.EventEnvelope;

/** One call of {@link Projection#apply}, which the thread of its transaction waits for. */
record EventCall(Call<Done> call, LentConnection connection) {
  static EventCall start(
      View view, Generation generation, Connection connection, EventEnvelope event, int number) {
    String item = generation.schema() + "/" + event.persistenceId() + "/" + event.sequenceNr();
    boolean isAwaited = view.isTotallyOrdered(generation);
    var lent = new LentConnection();
    Connection given = isAwaited ? connection : lent.lend(connection);
    Call<Done> call =
        view.runners()
            .events
            .call(
                new Attempt(
                    item,
                    "apply",
                    number,
                    isAwaited ? Actors.MAX_DELAY : view.limits().applyTimeout()),
                () -> {
                  view.versions()
                      .get(generation.version())
                      .apply(given, UnreadableEvents.requireReadable(event));
                  return Done.done();
                });
    view.runners().cancelBeforeInterrupt(call, () -> lent);
    return new EventCall(call, lent);
  }

  /** Blocks for at most this time. */
  boolean endsWithin(Duration time) {
    Callbacks.call(
        () -> call.result().toCompletableFuture().get(time.toNanos(), TimeUnit.NANOSECONDS),
        lateOrFailed -> Done.done());
    return hasEnded();
  }

  /**
   * Blocks until the call has ended, and returns false if it is a straggler. Waiting for the
   * database, as behind a short table lock, is no reason to reorder events, so it has the whole
   * timeout.
   */
  boolean endsBeforeEviction(ViewLimits limits) {
    long rounds = Math.max(1, limits.applyTimeout().dividedBy(limits.stragglerAfter()) - 1);
    while (!endsWithin(limits.stragglerAfter())) {
      if (--rounds == 0 || !connection.isInStatement()) {
        return false;
      }
    }
    return true;
  }

  /** Blocks without a timeout, and keeps the server from ending the transaction as idle. */
  void awaitEnd(Connection transaction, Duration pingInterval) {
    while (!endsWithin(pingInterval)) {
      Callbacks.call(() -> Sql.select(transaction, "SELECT 1"), failsTheCommitToo -> List.of());
    }
  }

  boolean hasEnded() {
    return call.result().toCompletableFuture().isDone();
  }

  /** Returns whether its event can continue: the call has ended, or waits for a connection. */
  boolean isReady() {
    return hasEnded() || (connection.isRequested() && !connection.isRevoked());
  }

  /** Throws the failure of a call that has ended. */
  void requireSuccess(Stored it) throws EventFailure {
    Throwable failure = call.result().handle((done, thrown) -> thrown).toCompletableFuture().join();
    if (failure instanceof TimeoutException) {
      discard(); // An abandoned call is still running.
    }
    if (failure != null) {
      throw new EventFailure(it, failure);
    }
  }

  /** Makes sure that the call has no further effect on the database. */
  void discard() {
    call.withdraw();
    connection.takeBackIfUnused();
    connection.revoke();
  }
}
