package dev.troupe.transactions.saga;

import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The time of one shard. It follows the monotonic clock, and jumps only in {@link #catchUp}, so
 * never in the middle of a decision. Mutable.
 */
final class ShardClock {
  private final MonotonicClock monotonic;
  private final Optional<ClusterCalendar> calendar;
  private final SkippedTime skips;
  private final Runnable unsubscribe;
  private Instant origin;
  private Duration skipped;

  /**
   * Starts the clock.
   *
   * @param calendar empty for the low-level orchestrator, which reads the wall clock only now
   * @param wake asks the shard to catch up with the calendar; called on another thread
   */
  ShardClock(
      NodeContext node, Optional<ClusterCalendar> calendar, SkippedTime skips, Runnable wake) {
    this.monotonic = calendar.map(ClusterCalendar::monotonic).orElse(node.monotonic());
    this.calendar = calendar;
    this.skips = skips;
    this.unsubscribe = calendar.map(it -> it.onJump(wake)).orElse(() -> {});
    this.origin =
        calendar
            .map(ClusterCalendar::origin)
            .orElseGet(() -> node.wall().now().minusNanos(node.monotonic().nanos()));
    this.skipped = skips.total();
  }

  Instant now() {
    return origin.plus(running());
  }

  /** Returns the time since an arbitrary start. It counts a test's skips, but no other jump. */
  Duration running() {
    return skipped.plusNanos(monotonic.nanos());
  }

  /**
   * Moves to the calendar's time. Call it before each message.
   *
   * @return empty unless this clock has jumped. Otherwise by how much the calendar was set forward,
   *     which is zero if only a test has skipped time
   */
  Optional<Duration> catchUp() {
    Instant next = calendar.map(ClusterCalendar::origin).orElse(origin);
    if (next.equals(origin) && skipped.equals(skips.total())) {
      return Optional.empty();
    }
    var correction = Duration.between(origin, next);
    origin = next;
    skipped = skips.total();
    return Optional.of(correction);
  }

  void stop() {
    unsubscribe.run();
  }
}
