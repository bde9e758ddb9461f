package dev.troupe.transactions.outbox;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.placement.Placement;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apiguardian.api.API;

/** Builds an {@link Outbox} whose payloads are values of type {@code P}, as JSON. Immutable. */
@API(status = API.Status.EXPERIMENTAL)
public final class OutboxBuilder<P> {

  private final Placement placement;
  private final String name;
  private final String tag;
  private final JsonValues<P> json;
  private final Function<Object, Optional<P>> payload;

  private OutboxBuilder(
      Placement placement,
      String name,
      String tag,
      Class<P> type,
      Function<Object, Optional<P>> payload) {
    this.placement = placement;
    this.name = name;
    this.tag = tag;
    this.json = JsonValues.of(placement.system(), type);
    this.payload = payload;
  }

  @API(status = API.Status.INTERNAL)
  public static <E> OutboxBuilder<E> of(Placement placement, String name, Class<E> type) {
    return new OutboxBuilder<>(
        placement,
        name,
        name,
        type,
        it -> Optional.of(it).filter(type::isInstance).map(type::cast));
  }

  /** Selects the events with this tag. */
  public OutboxBuilder<P> tag(String other) {
    return new OutboxBuilder<>(placement, name, other, json.type(), payload);
  }

  /** Publishes another payload, or none for null. If the function throws, only that key waits. */
  public <Q> OutboxBuilder<Q> map(Class<Q> type, Function<P, Q> function) {
    return new OutboxBuilder<>(placement, name, tag, type, payload.andThen(it -> it.map(function)));
  }

  /** Starts the outbox, which delivers to a sink such as {@link Sink#webhook}. */
  public Outbox to(Sink sink) {
    return Outbox.start(
        placement, name, tag, it -> payload.apply(it.event()).map(json::write), sink);
  }

  /**
   * Starts the outbox, which calls the handler at least once per message. The handler must not
   * block. A {@link RejectedException} dead-letters the message; other failures are retried.
   */
  public Outbox forEach(BiFunction<Message, P, CompletionStage<?>> handler) {
    return to(
        (message, deadline) ->
            CompletableFuture.completedStage(message.payload())
                .thenCompose(text -> handler.apply(message, json.readOfAnyBuild(text)))
                .<Receipt>thenApply(done -> new Receipt.Taken())
                .exceptionallyCompose(
                    failure ->
                        Guard.cause(failure) instanceof RejectedException rejected
                            ? CompletableFuture.completedStage(
                                new Receipt.Refused(rejected.getMessage()))
                            : CompletableFuture.failedStage(failure)));
  }
}
