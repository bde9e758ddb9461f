package dev.troupe.resilience;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.resilience.deadline.Deadline;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Wraps calls to something that may be slow or fail. Implementations are thread-safe. */
public interface Guard {

  /** An asynchronous call, such as an ask or an HTTP request. It may be attempted several times. */
  @FunctionalInterface
  interface Call<T> {

    /**
     * Starts one attempt.
     *
     * @param deadline to pass on to the callee
     */
    CompletionStage<T> begin(Deadline deadline);

    /** Starts one attempt, and turns an exception or a null result into a failed stage. */
    default CompletionStage<T> tried(Deadline deadline) {
      return Callbacks.stage(() -> begin(deadline));
    }
  }

  /**
   * Makes the call if it is permitted.
   *
   * @return the call's result or failure, or a stage that failed with {@link
   *     CallNotPermittedException}
   */
  <T> CompletionStage<T> call(Deadline deadline, Call<T> call);

  /** Returns a guard that applies this one outside the given one. */
  default Guard around(Guard inner) {
    Guard outer = this;
    return new Guard() {
      @Override
      public <T> CompletionStage<T> call(Deadline deadline, Call<T> call) {
        return outer.call(deadline, left -> inner.call(left, call));
      }
    };
  }

  /** Unwraps a {@link CompletionException}. */
  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
