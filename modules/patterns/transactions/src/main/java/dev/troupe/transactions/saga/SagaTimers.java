package dev.troupe.transactions.saga;

import dev.troupe.transactions.saga.SagaShard.Message;
import dev.troupe.transactions.saga.SagaShard.TimerContinues;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Single timers of any length. Pekko's scheduler throws for a delay above 2^31 ticks, so a longer
 * timer runs as a chain of shorter ones under the same key.
 */
record SagaTimers(TimerScheduler<Message> timers) {

  /** Below Pekko's limit even with the shortest tick, 1 ms. */
  private static final Duration MAX_DELAY = Duration.ofDays(20);

  private static final Duration CENTURY = Duration.ofDays(36_500);

  /** Limits a duration to 100 years, so that arithmetic on instants and nanoseconds is safe. */
  static Duration bounded(Duration duration) {
    return duration.compareTo(CENTURY) > 0 ? CENTURY : duration;
  }

  /** Starts the timer, replacing any with the same key. A negative delay counts as zero. */
  void start(Object key, Message message, Duration delay) {
    if (delay.compareTo(MAX_DELAY) > 0) {
      var rest = new TimerContinues(key, message, delay.minus(MAX_DELAY));
      timers.startSingleTimer(key, rest, MAX_DELAY);
    } else {
      timers.startSingleTimer(key, message, delay.isNegative() ? Duration.ZERO : delay);
    }
  }

  void cancel(Object key) {
    timers.cancel(key);
  }
}
