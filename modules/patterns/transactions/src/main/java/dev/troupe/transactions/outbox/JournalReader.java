package dev.troupe.transactions.outbox;

import dev.troupe.resilience.Guard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.stream.Materializer;

/** Feeds the outbox actor with batches of tagged events, with backpressure. Used by one actor. */
final class JournalReader {

  /** A notification from the stream, which the actor passes to {@link #handle}. */
  sealed interface Signal {}

  /**
   * @param demand completed to request the next batch
   */
  private record Batch(Object stream, List<EventEnvelope> events, CompletableFuture<Done> demand)
      implements Signal {}

  private record Stopped(Object stream, Throwable cause) implements Signal {}

  private final TaggedEvents events;
  private final Materializer materializer;
  private final Consumer<Signal> actor;

  /** The offset of the last event read. */
  private String offset = "";

  /** Identifies the current stream, so that signals of earlier ones are ignored. */
  private Object stream = new Object();

  private Optional<CompletableFuture<Done>> demand = Optional.empty();
  private Optional<String> problem = Optional.empty();

  /**
   * @param actor called on any thread
   */
  JournalReader(TaggedEvents events, Materializer materializer, Consumer<Signal> actor) {
    this.events = events;
    this.materializer = materializer;
    this.actor = actor;
  }

  /** Starts reading after this offset. */
  void start(String after) {
    offset = after;
    restart();
  }

  /** Starts a new stream after the last event read. */
  void restart() {
    Object current = new Object();
    stream = current;
    events
        .read(
            materializer,
            offset,
            batch -> {
              var more = new CompletableFuture<Done>();
              actor.accept(new Batch(current, batch, more));
              return more;
            })
        .whenComplete((done, failure) -> actor.accept(new Stopped(current, failure)));
  }

  /**
   * Processes a signal of the stream.
   *
   * @param consumer receives each event with the offset of the event before it
   * @return false if the stream has stopped, and must be restarted after a pause
   */
  boolean handle(Signal signal, BiConsumer<EventEnvelope, String> consumer) {
    switch (signal) {
      case Batch batch when batch.stream() == stream -> {
        problem = Optional.empty();
        demand = Optional.of(batch.demand());
        try {
          for (EventEnvelope event : batch.events()) {
            String next = TaggedEvents.text(event.offset());
            consumer.accept(event, offset);
            offset = next;
          }
        } catch (IllegalArgumentException unusable) {
          batch.demand().completeExceptionally(unusable);
        }
      }
      case Stopped(var stopped, var cause) when stopped == stream -> {
        stream = new Object();
        demand = Optional.empty();
        problem =
            Optional.of(cause == null ? "the event stream completed" : "" + Guard.cause(cause));
        return false;
      }
      default -> {} // from an earlier stream
    }
    return true;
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

  /** Returns why the stream stopped, until events are read again. */
  Optional<String> problem() {
    return problem;
  }

  String offset() {
    return offset;
  }

  /** Lets the journal discard deleted events up to this offset. */
  void release(String upTo) {
    events.release(upTo);
  }

  /** Releases all events read, and any later ones that do not have the tag. */
  void releaseAll() {
    events.releaseAll(materializer, offset);
  }
}
