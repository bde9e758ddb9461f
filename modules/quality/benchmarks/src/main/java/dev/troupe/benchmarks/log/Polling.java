package dev.troupe.benchmarks.log;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/** Polls for a result. */
public final class Polling {

  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration LOOK = Duration.ofMillis(50);

  private Polling() {}

  /**
   * Polls for at most a minute.
   *
   * @param what describes the awaited result for the error message
   * @throws TimeoutException if there is no result in time
   */
  public static <T> T there(String what, Callable<Optional<T>> look) throws Exception {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (System.nanoTime() < end) {
      var found = look.call();
      if (found.isPresent()) {
        return found.get();
      }
      Thread.sleep(LOOK);
    }
    throw new TimeoutException("no " + what + " after " + LIMIT);
  }
}
