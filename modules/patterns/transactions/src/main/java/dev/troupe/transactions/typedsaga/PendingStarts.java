package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.settings.Keys;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Limits the starts of one definition that a node has sent, and that no shard has answered.
 * Thread-safe.
 */
final class PendingStarts {
  private static final String LIMIT = "troupe.saga.max-pending-starts";
  private static final PerSystem<Map<String, PendingStarts>> BY_DEFINITION =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  private final String definition;
  private final int limit;
  private final AtomicInteger pending = new AtomicInteger();

  private PendingStarts(String definition, ActorSystem<?> system) {
    this.definition = definition;
    this.limit = new Keys(system.settings().config()).integer(LIMIT, 1, Integer.MAX_VALUE);
  }

  static PendingStarts of(String definition, ActorSystem<?> system) {
    return BY_DEFINITION
        .in(system)
        .computeIfAbsent(definition, any -> new PendingStarts(definition, system));
  }

  /** Returns whether a start may stay unanswered until its saga has finished. */
  boolean areFew() {
    return pending.get() < limit / 10;
  }

  /**
   * Sends a start, or fails at once with {@link UnavailableException}.
   *
   * @param call frees the permit early if it is cancelled
   */
  <R> CompletionStage<R> admit(CompletionStage<?> call, Supplier<CompletionStage<R>> send) {
    if (pending.getAndUpdate(it -> it < limit ? it + 1 : it) == limit) {
      throw new UnavailableException(
          "This request to start a saga '%s' was not sent: this node has reached %s = %d. Retry later"
              .formatted(definition, LIMIT, limit));
    }
    var isReleased = new AtomicBoolean();
    Runnable release =
        () -> {
          if (!isReleased.getAndSet(true)) {
            pending.decrementAndGet();
          }
        };
    call.whenComplete((reply, failure) -> release.run());
    return send.get().whenComplete((reply, failure) -> release.run());
  }
}
