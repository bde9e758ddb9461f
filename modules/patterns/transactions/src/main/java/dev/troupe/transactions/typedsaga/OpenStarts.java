package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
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

  /** The future of a start completes when that has ended; that of another request, in its turn. */
  private record Entry(boolean isStart, CompletableFuture<Done> future) {}

  /** What has followed a saga's open start, including duplicates of that start. */
  private record Line(Deque<Entry> entries, List<Runnable> hurries) {}

  private final ActorSystem<?> system;
  private final Map<RequestKey, Line> bySaga = new LinkedHashMap<>();

  OpenStarts(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Adds a start, and returns what to run when it has ended.
   *
   * @param hurry runs once a request waits for it
   */
  synchronized Runnable add(RequestKey saga, Runnable hurry) {
    boolean isFirst = !bySaga.containsKey(saga);
    Line line =
        bySaga.computeIfAbsent(saga, any -> new Line(new ArrayDeque<>(), new ArrayList<>()));
    line.hurries().add(hurry);
    if (isFirst) {
      return () -> advance(saga, line);
    }

    var ended = new CompletableFuture<Done>();
    line.entries().add(new Entry(true, ended));
    return () -> ended.complete(Done.done());
  }

  /** Sends a request once the saga's start has ended, in the order of these calls. */
  <R> CompletionStage<R> after(RequestKey saga, Supplier<CompletionStage<R>> send) {
    var turn = new CompletableFuture<Done>();
    var reply = turn.thenCompose(done -> send.get());
    Optional<List<Runnable>> hurries = follow(saga, turn);
    if (hurries.isEmpty()) {
      turn.complete(Done.done());
      return reply;
    }

    hurries.get().forEach(Runnable::run);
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

  /** Joins the saga's line, if it has one, and returns how to hurry the starts ahead. */
  private synchronized Optional<List<Runnable>> follow(
      RequestKey saga, CompletableFuture<Done> turn) {
    Line line = bySaga.get(saga);
    if (line == null) {
      return Optional.empty();
    }
    line.entries().add(new Entry(false, turn));
    var hurries = List.copyOf(line.hurries());
    line.hurries().clear();
    return Optional.of(hurries);
  }

  /** Gives the requests their turns, up to the next open start. */
  private void advance(RequestKey saga, Line line) {
    for (var next = next(saga, line); next.isPresent(); next = next(saga, line)) {
      Entry entry = next.get();
      if (entry.isStart() && !entry.future().isDone()) {
        var _ = entry.future().thenRun(() -> advance(saga, line));
        return;
      }
      entry.future().complete(Done.done());
    }
  }

  private synchronized Optional<Entry> next(RequestKey saga, Line line) {
    if (line.entries().isEmpty()) {
      bySaga.remove(saga);
    }
    return Optional.ofNullable(line.entries().poll());
  }
}
