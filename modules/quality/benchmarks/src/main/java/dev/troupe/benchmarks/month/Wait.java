package dev.troupe.benchmarks.month;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Polls, and throws {@link IllegalStateException} if the cluster does not get there in time. */
final class Wait {

  /** Several times what the slowest step takes on a busy machine. */
  static final Duration LIMIT = Duration.ofMinutes(2);

  static final Duration INTERVAL = Duration.ofMillis(500);

  interface Attempt<T> {
    T get() throws IOException, InterruptedException;
  }

  private Wait() {}

  static void until(String what, Attempt<Boolean> condition)
      throws IOException, InterruptedException {
    forValue(what, () -> Optional.of(condition.get()).filter(holds -> holds));
  }

  static <T> T forValue(String what, Attempt<Optional<T>> attempt)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (System.nanoTime() - start < LIMIT.toNanos()) {
      Optional<T> value = attempt.get();
      if (value.isPresent()) {
        return value.get();
      }
      Thread.sleep(INTERVAL);
    }
    throw new IllegalStateException("waited %d s until %s".formatted(LIMIT.toSeconds(), what));
  }
}
