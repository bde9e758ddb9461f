package dev.troupe.core.clock;

import dev.troupe.core.node.NodeContext;
import dev.troupe.time.bounded.TimeInterval;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * A clock with a known error bound. Timestamp a write with {@code now().latest()}, and acknowledge
 * it once that time {@linkplain #passed has passed}. Every operation that starts after the
 * acknowledgement then gets a later timestamp.
 *
 * @param error supplies the current maximum error in either direction, from a time service or a
 *     setting. There is no guarantee if the real error is larger
 */
public record BoundedClock(ActorSystem<?> system, NodeContext node, Supplier<Duration> error) {

  /** A long wait reads the clock again this often, because it may have been corrected. */
  private static final Duration MAX_SLEEP = Duration.ofSeconds(1);

  /** Returns a clock whose error bound is {@code troupe.clock.max-error}. */
  public static BoundedClock of(ActorSystem<?> system, NodeContext node) {
    Duration error = ClockSettings.from(system.settings().config()).maxError();
    return new BoundedClock(system, node, () -> error);
  }

  /** Returns the interval that contains the true time. */
  public TimeInterval now() {
    return TimeInterval.around(node.wall().now(), error.get());
  }

  /**
   * Completes when {@code time} has certainly passed, given that clocks are within their bounds.
   */
  public CompletionStage<Instant> passed(Instant time) {
    TimeInterval now = now();
    if (now.isAfter(time)) {
      return CompletableFuture.completedFuture(time);
    }
    Duration left = Duration.between(now.earliest(), time).plusNanos(1);
    return Patterns.after(
        left.compareTo(MAX_SLEEP) < 0 ? left : MAX_SLEEP, system, () -> passed(time));
  }
}
