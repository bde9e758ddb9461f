package dev.troupe.transactions.outbox;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.runner.DroppedStageCheck;
import dev.troupe.transactions.offsets.ReadJournals;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.placement.Workers;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.japi.function.Procedure2;
import org.apache.pekko.serialization.SerializationExtension;
import org.apiguardian.api.API;

/** Builds an {@link Outbox} whose payloads are values of type {@code P}, as JSON. Immutable. */
@API(status = API.Status.STABLE)
public final class OutboxBuilder<P> {

  private final Placement placement;
  private final OutboxSettings settings;
  private final String name;
  private final String tag;
  private final JsonValues<P> json;
  private final Function<Object, Optional<P>> payload;
  private final boolean hasMap;

  private OutboxBuilder(
      Placement placement,
      OutboxSettings settings,
      String name,
      String tag,
      Class<P> type,
      Function<Object, Optional<P>> payload,
      boolean hasMap) {
    this.placement = placement;
    this.settings = settings;
    this.name = name;
    this.tag = tag;
    this.json = JsonValues.plain(placement.system(), type);
    this.payload = payload;
    this.hasMap = hasMap;
  }

  @API(status = API.Status.INTERNAL)
  public static <E> OutboxBuilder<E> of(Placement placement, String name, Class<E> type) {
    return new OutboxBuilder<>(
        placement,
        OutboxSettings.from(
            ReadJournals.requireKnown(
                placement.system().settings().config(), "troupe.outbox.read-journal")),
        name,
        name,
        type,
        it -> Optional.of(it).filter(type::isInstance).map(type::cast),
        false);
  }

  /** Selects the events with this tag. */
  public OutboxBuilder<P> tag(String other) {
    return new OutboxBuilder<>(placement, settings, name, other, json.type(), payload, hasMap);
  }

  /**
   * Makes a new outbox skip the events that were persisted before this call, by their timestamps.
   * By default it publishes all that the journal has. The outbox stores that starting point when it
   * first runs, and from then on continues from its stored offset either way.
   *
   * <p>When the outbox first runs, it scans the old events to find the offset for that time. It
   * stores that offset before it sends anything, even if there are no events yet, so events that
   * other nodes write later in the same rolling deploy are sent too. Only if the outbox's node
   * stops before that offset is stored does the next node use the time of its own call. The outbox
   * then also skips the events between the two calls.
   */
  public OutboxBuilder<P> startingFromNow() {
    return with(settings.skippingBefore(Troupe.get(placement.system()).node().wall().now()));
  }

  /** Replaces the retry policy of {@code troupe.outbox}. */
  public OutboxBuilder<P> retryPolicy(RetryPolicy policy) {
    return with(
        settings.with(Objects.requireNonNull(policy), settings.retention(), settings.workers()));
  }

  /**
   * Drops dead letters after this time. By default they are kept indefinitely.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public OutboxBuilder<P> deadLetterRetention(Duration retention) {
    if (!retention.isPositive()) {
      throw new IllegalArgumentException("Use a positive retention, not " + retention);
    }
    return with(settings.with(settings.retries(), Optional.of(retention), settings.workers()));
  }

  /**
   * Calls the handler or sink in this many workers, 1 by default, spread over the nodes that start
   * the outbox with more than one. Each has its own persistence ids. Any deploy can change the
   * number.
   *
   * @throws IllegalArgumentException unless it is from 1 to 64
   */
  public OutboxBuilder<P> workers(int count) {
    return with(settings.with(settings.retries(), settings.retention(), Workers.checked(count)));
  }

  private OutboxBuilder<P> with(OutboxSettings other) {
    return new OutboxBuilder<>(placement, other, name, tag, json.type(), payload, hasMap);
  }

  /**
   * Publishes another payload, or none for null. If the function throws or blocks, only that key
   * waits.
   */
  public <Q> OutboxBuilder<Q> map(Class<Q> type, Function<P, Q> function) {
    return new OutboxBuilder<>(
        placement, settings, name, tag, type, payload.andThen(it -> it.map(function)), true);
  }

  /** Starts the outbox, which delivers to a sink such as {@link Sink#webhook}. */
  public Outbox to(Sink sink) {
    return start(sink, OutboxSettings.TURN);
  }

  private Outbox start(Sink sink, Duration turn) {
    var mapper =
        new MessageMapper(
            MessageMapper.NO_LANES,
            it -> payload.apply(it.event()).map(json::write),
            hasMap,
            SerializationExtension.get(placement.system()));
    return Outbox.start(placement, settings, name, tag, mapper, sink, turn);
  }

  /**
   * Starts the outbox, which calls the handler at least once per message, in order per key. The
   * handler may block, and must be thread-safe: it is called for {@code
   * troupe.outbox.max-in-flight} keys at once. It must await any stage that it gets, with {@code
   * toCompletableFuture().get()}. A {@link RejectedException} dead-letters the message; other
   * failures are retried.
   */
  public Outbox handle(Procedure2<Message, P> handler) {
    check(handler);
    Sink sink =
        (message, deadline) ->
            Callbacks.stage(
                () -> {
                  handler.apply(message, json.readOfAnyBuild(message.payload()));
                  return CompletableFuture.<Receipt>completedStage(new Receipt.Taken());
                });
    return start(sink, Duration.ZERO);
  }

  /**
   * Like {@link #handle}, for a handler that returns a stage. It is called for one message at a
   * time. If it blocks for 500 ms, it is called for other keys in parallel.
   */
  public Outbox forEach(BiFunction<Message, P, CompletionStage<?>> handler) {
    check(handler);
    return to(
        (message, deadline) ->
            Callbacks.completion(handler.apply(message, json.readOfAnyBuild(message.payload())))
                .thenApply(done -> new Receipt.Taken()));
  }

  private void check(Object handler) {
    DroppedStageCheck.of(handler).report(placement.system(), "the outbox '%s'".formatted(name));
  }
}
