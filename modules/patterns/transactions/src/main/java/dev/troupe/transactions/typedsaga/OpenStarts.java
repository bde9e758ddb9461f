package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Holds back a node's requests to a saga while its start is unanswered. Otherwise they could
 * overtake a start that is queued or lost, and find no saga. Thread-safe.
 */
final class OpenStarts {
  /** Leaves a request some of its minute. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(55);

  private record Start(Runnable hurry, Deque<CompletableFuture<Done>> followers) {}

  private final ActorSystem<?> system;
  private final Map<RequestKey, Start> bySaga = new LinkedHashMap<>();

  OpenStarts(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Adds a start, and returns what to run when it has ended.
   *
   * @param hurry runs whenever a request waits for it
   */
  synchronized Runnable add(RequestKey saga, Runnable hurry) {
    var start = new Start(hurry, new ArrayDeque<>());
    return bySaga.putIfAbsent(saga, start) == null ? () -> release(saga, start) : () -> {};
  }

  /** Sends a request once the saga's start has ended, in the order of these calls. */
  <R> CompletionStage<R> after(RequestKey saga, Supplier<CompletionStage<R>> send) {
    var turn = new CompletableFuture<Done>();
    var reply = turn.thenCompose(done -> send.get());
    Optional<Start> start = follow(saga, turn);
    if (start.isEmpty()) {
      turn.complete(Done.done());
      return reply;
    }

    start.get().hurry().run();
    var timer =
        Actors.schedule(
            system,
            MAX_WAIT,
            () ->
                turn.completeExceptionally(
                    new UnavailableException(
                        "The request was not sent, because the start of %s has no reply yet. Retry later"
                            .formatted(saga.client()))));
    return reply.whenComplete((value, failure) -> timer.cancel());
  }

  private synchronized Optional<Start> follow(RequestKey saga, CompletableFuture<Done> turn) {
    var start = Optional.ofNullable(bySaga.get(saga));
    start.ifPresent(it -> it.followers().add(turn));
    return start;
  }

  private void release(RequestKey saga, Start start) {
    for (var turn = next(saga, start); turn.isPresent(); turn = next(saga, start)) {
      turn.get().complete(Done.done());
    }
  }

  private synchronized Optional<CompletableFuture<Done>> next(RequestKey saga, Start start) {
    if (start.followers().isEmpty()) {
      bySaga.remove(saga);
    }
    return Optional.ofNullable(start.followers().poll());
  }
}
