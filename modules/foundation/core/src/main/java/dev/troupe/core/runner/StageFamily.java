package dev.troupe.core.runner;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The stage of one request, and those derived from it. Once it is <i>released</i>, their outcomes
 * no longer concern the attempt that made the request. Thread-safe.
 */
final class StageFamily {
  private final Set<CompletableFuture<?>> members = new LinkedHashSet<>();
  private final CompletableFuture<Done> released = new CompletableFuture<>();
  private boolean hasStarted;

  synchronized void start(CompletableFuture<?> request) {
    members.add(request);
    hasStarted = true;
  }

  synchronized void add(CompletableFuture<?> stage) {
    members.add(stage);
  }

  synchronized void remove(CompletableFuture<?> stage) {
    members.removeIf(stage::equals);
  }

  synchronized boolean isTracked() {
    return hasStarted && !released.isDone();
  }

  void release() {
    released.complete(Done.done());
  }

  void releaseIfEmpty() {
    if (isEmpty()) {
      release();
    }
  }

  private synchronized boolean isEmpty() {
    return members.isEmpty();
  }

  CompletionStage<Done> released() {
    return released;
  }

  /** Completes when all members have, and fails if one has. */
  private synchronized CompletionStage<?> outcome() {
    return CompletableFuture.allOf(members.toArray(CompletableFuture<?>[]::new));
  }

  /** Completes when all members have, or on release. */
  CompletableFuture<?> ended() {
    return CompletableFuture.anyOf(released, outcome().toCompletableFuture());
  }

  /** Returns the failure of a member. */
  synchronized Optional<Throwable> failure() {
    return members.stream()
        .filter(CompletableFuture::isCompletedExceptionally)
        .filter(it -> !(it instanceof TrackedStage<?> derived && derived.hasObservedFailure()))
        .findFirst()
        .map(it -> it.isCancelled() ? new CancellationException() : it.exceptionNow());
  }
}
