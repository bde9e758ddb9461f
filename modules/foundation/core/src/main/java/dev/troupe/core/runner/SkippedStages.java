package dev.troupe.core.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Recognizes {@code var a = ...; var b = ...; a.get(); b.get();} in which the failure of {@code a}
 * skips {@code b}. Code that catches that failure has not dropped {@code b}. Thread-safe.
 */
final class SkippedStages {
  /** A stage that was observed after the stages up to {@code last} had been created. */
  private record Observed(CompletableFuture<?> stage, long number, long last) {}

  private final List<Observed> observed = new ArrayList<>();
  private long last;

  /** Numbers the stages of one attempt in the order of their creation. */
  synchronized long nextNumber() {
    return ++last;
  }

  synchronized void observed(CompletableFuture<?> stage, long number) {
    // An attempt may make millions of requests, so forget those that have succeeded.
    while (!observed.isEmpty() && observed.getLast().stage().state() == Future.State.SUCCESS) {
      observed.removeLast();
    }
    observed.add(new Observed(stage, number, last));
  }

  /** Returns whether a stage and its request came between a failed request and its observation. */
  synchronized boolean contains(long request, long stage) {
    return observed.stream()
        .anyMatch(
            it ->
                it.stage().isCompletedExceptionally()
                    && it.number() < request
                    && stage <= it.last());
  }
}
