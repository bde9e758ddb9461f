package dev.troupe.core.runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The stage of one request, and those derived from it. Once it is <i>released</i>, their outcomes
 * no longer concern the attempt that made the request. Thread-safe.
 */
final class StageFamily {
  record Failure(Throwable cause, Callers callers) {}

  @SuppressWarnings("UndefinedEquals") // Stages are compared by identity, and keep their order.
  private final Map<CompletableFuture<?>, Callers> members = new LinkedHashMap<>();

  private final CompletableFuture<Done> released = new CompletableFuture<>();
  private boolean hasStarted;

  synchronized void start(CompletableFuture<?> request) {
    add(request);
    hasStarted = true;
  }

  synchronized void add(CompletableFuture<?> stage) {
    members.put(stage, Callers.current());
  }

  synchronized void remove(CompletableFuture<?> stage) {
    members.keySet().removeIf(stage::equals);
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
    return CompletableFuture.allOf(members.keySet().toArray(CompletableFuture<?>[]::new));
  }

  /** Completes when all members have, or on release. */
  CompletableFuture<?> ended() {
    return CompletableFuture.anyOf(released, outcome().toCompletableFuture());
  }

  /** Returns the failures that the code has not seen. */
  synchronized List<Failure> failures() {
    var failures = new ArrayList<Failure>();
    members.forEach(
        (it, callers) -> {
          if (it.isCompletedExceptionally()
              && !(it instanceof TrackedStage<?> derived && derived.hasObservedFailure())) {
            failures.add(
                new Failure(
                    it.isCancelled() ? new CancellationException() : it.exceptionNow(), callers));
          }
        });
    return failures;
  }
}
