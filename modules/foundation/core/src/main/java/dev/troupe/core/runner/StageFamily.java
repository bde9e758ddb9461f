package dev.troupe.core.runner;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The stage of one request, and those derived from it. Once it is <i>released</i>, their outcomes
 * no longer concern the attempt that made the request. Thread-safe.
 */
final class StageFamily {
  private final Set<CompletableFuture<?>> members = new LinkedHashSet<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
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

  /** Releases the family because the code observes it. */
  void release() {
    released.complete(true);
  }

  /** Releases the family for any other reason. */
  void dismiss() {
    released.complete(false);
  }

  /** Completes on release, with whether the code has observed the family. */
  CompletionStage<Boolean> released() {
    return released;
  }

  /** Completes when all members have, and fails if one has. */
  synchronized CompletionStage<?> outcome() {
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
        .findFirst()
        .map(it -> it.isCancelled() ? new CancellationException() : it.exceptionNow());
  }
}
