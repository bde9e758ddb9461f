package dev.troupe.transactions.outbox;

import dev.troupe.log.wal.CorruptLogException;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.outbox.TaggedEvents.Keyed;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Materializer;

/** Feeds the outbox actor with batches of tagged events, with backpressure. Used by one actor. */
final class JournalReader {

  /** A notification from the stream, which the actor passes to {@link #handle}. */
  sealed interface Signal {}

  /**
   * @param demand completed to request the next batch
   */
  private record Batch(Object stream, List<Keyed> events, CompletableFuture<Done> demand)
      implements Signal {}

  private record Stopped(Object stream, Throwable cause) implements Signal {}

  private final TaggedEvents events;
  private final Mappings mappings;
  private final Materializer materializer;
  private final Consumer<Signal> actor;
  private Cursor cursor;

  /** Identifies the current stream, so that signals of earlier ones are ignored. */
  private Object stream;

  private Optional<CompletableFuture<Done>> demand = Optional.empty();
  private Optional<String> problem = Optional.empty();

  /**
   * @param actor called on any thread
   */
  JournalReader(
      TaggedEvents events, Mappings mappings, Materializer materializer, Consumer<Signal> actor) {
    this.events = events;
    this.mappings = mappings;
    this.materializer = materializer;
    this.actor = actor;
  }

  /** Starts reading after this cursor, in place of any earlier stream. */
  void start(Cursor after, String settledTo) {
    cursor = after;
    problem = Optional.empty();
    restart(settledTo);
  }

  /**
   * Finds the offset before this time, in place of any stream. A failure counts as that of a
   * stream.
   */
  void findStart(Instant time, Consumer<String> found) {
    stop();
    Object current = stream;
    cursor = Cursor.parse("");
    events
        .offsetBefore(time, materializer)
        .whenComplete(
            (offset, failure) -> {
              if (failure == null) {
                found.accept(offset);
              } else {
                actor.accept(new Stopped(current, failure));
              }
            });
  }

  /** Cancels the stream, and ignores its further signals. */
  void stop() {
    demand.ifPresent(JournalReader::cancel);
    demand = Optional.empty();
    stream = new Object();
  }

  /** Returns the position after the last envelope read. */
  Cursor cursor() {
    return cursor;
  }

  /**
   * Starts a new stream after the last envelope read.
   *
   * @param settledTo the stored offset. Events after it may be read but not yet sent
   */
  void restart(String settledTo) {
    stop();
    Object current = stream;
    events
        .read(
            materializer,
            settledTo,
            cursor,
            mappings::key,
            batch -> {
              var more = new CompletableFuture<Done>();
              actor.accept(new Batch(current, batch, more));
              return more;
            })
        .whenComplete((done, failure) -> actor.accept(new Stopped(current, failure)));
  }

  private static void cancel(CompletableFuture<Done> demand) {
    demand.completeExceptionally(new CancellationException("the stream was replaced"));
  }

  /**
   * Processes a signal of the stream.
   *
   * @param consumer receives each envelope with the cursor after it
   * @return false if the stream has stopped, and must be restarted after a pause
   */
  boolean handle(Signal signal, BiConsumer<Keyed, Cursor> consumer) {
    switch (signal) {
      case Batch batch when batch.stream() == stream -> {
        problem = Optional.empty();
        demand = Optional.of(batch.demand());
        for (Keyed keyed : batch.events()) {
          cursor = cursor.after(keyed.event());
          consumer.accept(keyed, cursor);
        }
      }
      case Batch stale -> cancel(stale.demand());
      case Stopped(var stopped, var cause) when stopped == stream -> {
        stream = new Object();
        demand = Optional.empty();
        problem = Optional.of(describe(cause));
        if (events.outbox.stopsAtCorruption() && isCorruption(cause)) {
          throw new IllegalStateException(
              "The outbox %s cannot skip a corrupt event".formatted(events.outbox.name()), cause);
        } else if (cause != null) {
          events.outbox.failures().attemptFailed("reading the journal", cause);
        }
        return false;
      }
      case Stopped stale -> {}
    }
    return true;
  }

  private static boolean isCorruption(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(CorruptLogException.class::isInstance);
  }

  private String describe(Throwable failure) {
    if (failure == null) {
      return "the event stream completed";
    }
    Throwable cause = Guard.cause(failure);
    return cause instanceof IllegalArgumentException
        ? cause
            + ". If the journal rejects the outbox's offset, run 'troupe outbox reset' or call Outbox.resetOffset"
        : cause.toString();
  }

  /** Requests the next batch. */
  void requestMore() {
    demand.ifPresent(it -> it.complete(Done.getInstance()));
    demand = Optional.empty();
  }

  /** Returns whether reading is paused until {@link #requestMore}. */
  boolean isPaused() {
    return demand.isPresent();
  }

  /** Returns whether the journal has events that were not read yet. */
  CompletionStage<Boolean> hasUnread() {
    return events.hasAny(materializer, cursor);
  }

  /** Returns why the stream stopped, until events are read again. */
  Optional<String> problem() {
    return problem;
  }

  /** Lets the journal discard deleted events up to this offset. */
  void release(String upTo) {
    events.release(upTo);
  }

  /** Releases all events read, and any later ones that do not have the tag. */
  void releaseAll() {
    events.releaseAll(materializer, cursor);
  }
}
