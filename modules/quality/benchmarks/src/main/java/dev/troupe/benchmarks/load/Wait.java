package dev.troupe.benchmarks.load;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Polls, and throws {@link IllegalStateException} if the cluster does not get there in time. */
public final class Wait {

  /** Several times what the slowest step takes on a busy machine. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  public static final Duration INTERVAL = Duration.ofMillis(500);

  private Wait() {}

  public static void until(String what, Callable<Boolean> condition) throws Exception {
    forValue(what, () -> Optional.of(condition.call()).filter(holds -> holds));
  }

  public static <T> T forValue(String what, Callable<Optional<T>> attempt) throws Exception {
    long start = System.nanoTime();
    while (System.nanoTime() - start < LIMIT.toNanos()) {
      Optional<T> value = attempt.call();
      if (value.isPresent()) {
        return value.get();
      }
      Thread.sleep(INTERVAL);
    }
    throw new IllegalStateException("waited %d s until %s".formatted(LIMIT.toSeconds(), what));
  }
}
