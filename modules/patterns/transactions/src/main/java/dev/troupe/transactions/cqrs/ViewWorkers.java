package dev.troupe.transactions.cqrs;

import dev.troupe.core.Bytes;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.sql.Sql;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.transactions.cqrs.FailedEvents.Stored;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.offsets.Envelopes;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.placement.Workers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;

/**
 * Applies the {@link SubBatches} of a batch in parallel, before the {@link EventWriter} gets it. A
 * worker that fails leaves its sub-batch to that writer, which isolates and retries the event.
 */
final class ViewWorkers {
  /** An event, with the cursor after it. */
  record Encoded(
      String persistenceId, long sequenceNr, long timestamp, String cursor, Bytes event) {}

  /**
   * @param after the number of events before the batch
   */
  record SubBatch(
      int generation,
      int version,
      long after,
      int worker,
      List<Encoded> events,
      ActorRef<Object> replyTo)
      implements Workers.Task {}

  private static final int ENVELOPE_BYTES = 160;

  /**
   * Workers that write the same rows deadlock, and PostgreSQL takes a second to detect each cycle.
   */
  private static final Duration MAX_LOCK_WAIT = Duration.ofMillis(50);

  private final View view;
  private final int count;
  private final Workers workers;

  /** The numbers of the generations whose table of sub-batches is known to exist. */
  private final Set<Integer> prepared = new ConcurrentSkipListSet<>();

  ViewWorkers(Placement placement, View view, boolean isSpread) {
    if (view.projection().needsTotalOrder()) {
      throw new IllegalArgumentException(
          "The view '%s' needs a total order: use one worker".formatted(view.name()));
    }
    this.view = view;
    this.count = Workers.checked(view.projection().workers());

    this.workers =
        new Workers(
            placement,
            "rows-" + view.name(),
            isSpread,
            task -> view.runners().sql(() -> apply((SubBatch) task)).exceptionally(this::failed));
  }

  private boolean failed(Throwable failure) {
    view.failures().attemptFailed("a worker's events, which are now applied without it", failure);
    return false;
  }

  /** Passes the batch to the writer when each worker has replied or timed out. */
  CompletionStage<Generation> write(
      Generation before, List<EventEnvelope> batch, EventWriter writer) {
    if (view.versions().get(before.version()).workers() == 1
        || batch.stream().map(this::worker).distinct().count() == 1) {
      return writer.write(before, batch);
    }
    return view.runners()
        .sql(() -> open(before, batch, writer.hasWaiting()))
        .whenComplete(
            (subBatches, failure) -> {
              if (failure != null) {
                prepared.clear(); // The database may have been restored or replaced.
              }
            })
        .thenCompose(
            subBatches ->
                CompletableFuture.allOf(
                    subBatches.keySet().stream()
                        .map(it -> send(before, it, subBatches.get(it)))
                        .toArray(CompletableFuture[]::new)))
        .thenCompose(replied -> writer.write(before, batch));
  }

  private CompletableFuture<?> send(Generation it, int worker, List<Encoded> events) {
    return workers
        .ask(
            worker,
            replyTo ->
                new SubBatch(it.number(), it.version(), it.events(), worker, events, replyTo),
            view.limits().applyTimeout())
        .exceptionally(timeout -> Optional.empty())
        .toCompletableFuture();
  }

  private int worker(EventEnvelope event) {
    return Workers.of(event.persistenceId(), count);
  }

  private Map<Integer, List<Encoded>> open(
      Generation before, List<EventEnvelope> batch, boolean hasWaiting) throws SQLException {
    if (!prepared.contains(before.number())) {
      view.database().transact((connection, views) -> new SubBatches(connection, before).create());
      prepared.add(before.number());
    }
    return view.database()
        .transact(
            (connection, views) -> {
              var progress = Progress.read(connection, views, before);
              if (isAboutToBeReplaced(before, view.database().all(connection, views))
                  || !progress.beginSubBatches()) {
                return Collections.emptyMap();
              }
              var waiting =
                  hasWaiting
                      ? new FailedEvents(connection, before).persistenceIds()
                      : List.<String>of();
              var subBatches = split(batch, progress.cursor(), new TreeSet<>(waiting));
              for (int worker : subBatches.keySet()) {
                new SubBatches(connection, before).open(worker, count);
              }
              return subBatches;
            });
  }

  /** Under load, a rebuild would never catch up with workers that are always a batch ahead. */
  private boolean isAboutToBeReplaced(Generation it, List<Generation> all) {
    var last = all.getLast();
    return last.number() > it.number()
        && last.state() == Generation.State.BUILDING
        && last.events() + view.settings().batch() >= it.events();
  }

  /** A sub-batch ends before an event that must wait, cannot be serialized or does not fit. */
  private Map<Integer, List<Encoded>> split(
      List<EventEnvelope> batch, Cursor cursor, Set<String> waiting) {
    var subBatches = new TreeMap<Integer, List<Encoded>>();
    var codec = view.codec();
    long[] space = new long[count];
    Arrays.fill(space, workers.maxBytes());
    for (EventEnvelope it : batch) {
      cursor = cursor.after(it);
      int worker = worker(it);
      String id = it.persistenceId();
      byte[] bytes =
          waiting.contains(id)
              ? null
              : Callbacks.call(() -> FailedEvents.encode(it, codec), e -> null);
      space[worker] =
          bytes == null ? -1 : space[worker] - bytes.length - id.length() - ENVELOPE_BYTES;
      if (space[worker] >= 0) {
        var encoded =
            new Encoded(id, it.sequenceNr(), it.timestamp(), cursor.text(), new Bytes(bytes));
        subBatches.computeIfAbsent(worker, any -> new ArrayList<>()).add(encoded);
      }
    }
    return subBatches;
  }

  /**
   * The isolation level makes one of two workers fail, rather than overwrite the other's update.
   */
  private boolean apply(SubBatch subBatch) throws SQLException {
    var generation =
        new Generation(
            view.name(),
            subBatch.generation(),
            subBatch.version(),
            Generation.State.SERVING,
            "",
            subBatch.after(),
            Offset.noOffset());
    return view.versions().containsKey(subBatch.version())
        && view.database()
            .withLockTimeout(MAX_LOCK_WAIT)
            .write(
                generation,
                Connection.TRANSACTION_REPEATABLE_READ,
                (connection, views) -> {
                  new SubBatches(connection, generation)
                      .complete(subBatch.worker(), applyInTime(connection, generation, subBatch));
                  return true;
                });
  }

  /** Returns the cursor reached. It stops early, so as to commit before the writer times out. */
  private String applyInTime(Connection connection, Generation generation, SubBatch subBatch)
      throws SQLException {
    Duration timeout = view.limits().applyTimeout();
    var deadline = Deadline.in(view.node().monotonic(), timeout.dividedBy(2));
    var codec = view.codec();
    Sql.limitIdleTime(connection, timeout);
    for (Encoded it : subBatch.events()) {
      var event = codec.decode(it.persistenceId(), it.sequenceNr(), it.event().array());
      var envelope = Envelopes.of(event, Cursor.parse(it.cursor()).last(), it.timestamp());
      var call = EventCall.start(view, generation, connection, envelope, 1);
      var stored = new Stored(subBatch.after(), envelope);
      if (!call.endsWithin(view.limits().stragglerAfter())) {
        call.discard();
        call.call().interrupt();
        throw new EventFailure(stored, new EventFailure.Evicted());
      }
      call.requireSuccess(stored);
      if (deadline.hasPassed()) {
        return it.cursor();
      }
    }
    return subBatch.events().getLast().cursor();
  }
}
