package dev.troupe.harness.run;

/**
 * The clients of one run. All methods are called on the world's event loop. By default there is no
 * final result to wait for.
 */
public interface Clients {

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

  /** Records the current result even if it is not final. Called when the time to settle is over. */
  default void giveUp() {}
}
