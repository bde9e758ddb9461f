package dev.troupe.simulation;

import dev.troupe.core.runner.Call;
import dev.troupe.simulation.SimulationFailure.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The end of a {@link ClusterCheck}: a minute in which nothing fails, and after which projections
 * have read what was stored before it. A failure may be a late result of the last stage, such as a
 * timeout, so it starts the minute again until the recovery timeout has passed. The minute is
 * longer if a restart or retry is waiting for its backoff.
 */
record QuietMinute(Simulation sim, List<String> exits, StuckWork stuck, Duration timeout) {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(15);
  private static final String KEEPS_FAILING = "something keeps failing without any fault";
  private static final String ASSERTION = "an assertion failed in code that was then retried";
  private static final String STUCK = "work is stuck";
  static final String BEHIND = "a projection does not catch up";

  /** Returns what was still unfinished at the end, for the report. */
  List<String> await() {
    var failures = sim.context().sharedState().handledFailures();
    Duration deadline = sim.time().plus(timeout);
    exits.clear();
    while (true) {
      long known = failures.count();
      int position = stuck.position();
      List<Call<?>> calls = stuck.unfinishedCalls();
      Supplier<List<String>> behind = sim.database().activity().projections().behindNow();
      Duration backoff = failures.lastRestart().minus(sim.time()).plusSeconds(10);
      Duration quiet =
          Collections.max(List.of(MINUTE, Collections.min(List.of(backoff, MAX_BACKOFF))));
      sim.runUntil(quiet, () -> !exits.isEmpty() || failures.count() > known);
      if (!exits.isEmpty()) {
        throw sim.failure("a node exits without any fault: %s", exits);
      }
      Optional<Throwable> assertion = failures.firstAssertion();
      if (assertion.isPresent()) {
        throw SimulationFailure.of(
            sim,
            new Reason(ASSERTION + ": " + assertion.get().getMessage(), ASSERTION, false),
            assertion.get());
      }
      var failure =
          failures
              .latestAfter(known)
              .map(it -> it + ". If this is expected, add allowFailure(...) through customize")
              .or(() -> stuck.latestAfter(position))
              .or(stuck::stranded);
      Optional<String> backlog = stuck.backlog();
      if (failure.isEmpty() && backlog.isEmpty() && behind.get().isEmpty()) {
        var unfinished = new ArrayList<>(stuck.stillUnfinished(calls));
        if (failures.lastRestart().compareTo(sim.time()) > 0) {
          failures
              .latestAfter(0)
              .ifPresent(it -> unfinished.add("a retry that is not due yet, after: " + it));
        }
        return unfinished;
      }
      if (sim.time().compareTo(deadline) >= 0) {
        throw failure.isPresent()
            ? failure(KEEPS_FAILING, failure.get())
            : backlog
                .map(it -> failure(STUCK, it))
                .orElseGet(() -> failure(BEHIND, String.join("; ", behind.get())));
      }
    }
  }

  private SimulationFailure failure(String kind, String details) {
    return SimulationFailure.of(sim, new Reason(kind + ": " + details, kind, false), null);
  }
}
