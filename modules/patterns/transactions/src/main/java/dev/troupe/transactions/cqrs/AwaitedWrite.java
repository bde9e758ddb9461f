package dev.troupe.transactions.cqrs;

import dev.troupe.core.actor.Actors;
import dev.troupe.transactions.offsets.Cursor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Waits until a view has applied an entity's events up to a sequence number. It looks for them once
 * among the events that the view has not read, and then polls the database. So it costs the writer
 * nothing.
 *
 * @param applied the result; cancelling it ends the wait
 */
record AwaitedWrite(
    View view, String persistenceId, long sequenceNr, CompletableFuture<Done> applied) {
  private static final long MAX_POLL_MILLIS = 200;

  void start() {
    var materializer = SystemMaterializer.get(view.system()).materializer();
    var target =
        view.runners()
            .sql(view.runners().queries, this::positions)
            .thenCompose(it -> it.runWith(Sink.last(), materializer));
    then(target, it -> poll(it, 5));
  }

  /** Emits the view's cursor, and the one after each awaited event that follows it. */
  private Source<Cursor, NotUsed> positions() throws SQLException {
    var generation = view.current();
    Cursor start = view.database().cursor(generation);
    return view.events(generation, start, false)
        .takeWhile(it -> !applied.isDone())
        .filter(it -> it.persistenceId().equals(persistenceId) && it.sequenceNr() <= sequenceNr)
        .scan(start, Cursor::after);
  }

  private void poll(Cursor target, long delayMillis) {
    Runnable again = () -> poll(target, Math.min(2 * delayMillis, MAX_POLL_MILLIS));
    var system = view.system();
    then(
        view.runners().sql(view.runners().queries, () -> applied.isDone() || hasApplied(target)),
        isOver -> {
          if (isOver) {
            applied.complete(Done.done());
          } else {
            Actors.schedule(system, Duration.ofMillis(delayMillis), again);
          }
        });
  }

  private boolean hasApplied(Cursor target) throws SQLException {
    var it = view.current();
    if (!Generations.serves(it) || Cursor.compare(view.database().cursor(it), target) < 0) {
      return false;
    }
    return view.database()
        .transact(
            (connection, views) ->
                !FailedEvents.exist(connection, views, it)
                    || !new FailedEvents(connection, it).hasAnyUpTo(persistenceId, sequenceNr));
  }

  private <T> void then(CompletionStage<T> stage, Consumer<T> next) {
    stage
        .thenAccept(next)
        .handle((done, failure) -> failure != null && applied.completeExceptionally(failure));
  }
}
