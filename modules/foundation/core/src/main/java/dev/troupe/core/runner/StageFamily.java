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

  synchronized void add(CompletableFuture<?> stage) {
    members.add(stage);
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Identity is meant.
  synchronized boolean tracks(CompletableFuture<?> stage) {
    return !released.isDone() && members.contains(stage);
  }

  void release() {
    released.complete(Done.done());
  }

  CompletionStage<Done> released() {
    return released;
  }

  /** Completes when all members have, or on release. */
  synchronized CompletableFuture<?> ended() {
    return CompletableFuture.anyOf(
        released, CompletableFuture.allOf(members.toArray(CompletableFuture<?>[]::new)));
  }

  /** Returns the failure of a member; empty after release. */
  synchronized Optional<Throwable> failure() {
    return members.stream()
        .filter(it -> tracks(it) && it.isCompletedExceptionally())
        .findFirst()
        .map(it -> it.isCancelled() ? new CancellationException() : it.exceptionNow());
  }
}
