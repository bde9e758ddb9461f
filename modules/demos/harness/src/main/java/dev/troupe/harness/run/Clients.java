package dev.troupe.harness.run;

import dev.troupe.checkers.CheckResult;
import dev.troupe.core.trace.TraceEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The clients of one run. All methods are called on the world's event loop. By default there is no
 * final result to wait for.
 */
public interface Clients {

  /** Receives the trace events from before these clients were created. */
  default void catchUp(List<TraceEvent> earlier) {}

  /** Returns whether the nodes are ready for the workload. Polled at each step. */
  default boolean ready() {
    return true;
  }

  /** Starts sending requests. */
  void begin();

  /** Stops sending new requests, and reads the final result once all calls have completed. */
  default void finish() {}

  /** Returns whether the final result has been recorded. */
  default boolean settled() {
    return true;
  }

  /** Returns how long the run must wait beyond the script's time to settle, to confirm a pass. */
  default Duration extraTime() {
    return Duration.ZERO;
  }

  /** Records the current result even if it is not final. Called when the time to settle is over. */
  default void giveUp() {}

  /** Says why it is not {@link #ready} yet, if it knows. */
  default Optional<String> waitingFor() {
    return Optional.empty();
  }

  /** Names the script's checks, for clients that evaluate them. Called before {@link #begin}. */
  default void expect(List<String> checks) {}

  /** Returns the verdicts of such clients. */
  default List<CheckResult> verdicts() {
    return List.of();
  }

  /** Returns lines that count the calls by outcome, for clients that can describe them. */
  default List<String> summary() {
    return List.of();
  }

  /** A call that has ended. Its times are those of {@code World.now}. */
  record EndedCall(Duration start, Duration end, String text) {}

  /** Returns the calls that have ended, for clients that can describe them. */
  default List<EndedCall> calls() {
    return List.of();
  }
}
