package dev.troupe.transactions.saga.scheduling;

import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Single timers of any length. Pekko's scheduler throws for a delay above 2^31 ticks, so a longer
 * timer runs as a chain of shorter ones under the same key.
 *
 * @param toMessage wraps the start of the next timer in a chain, which the actor must run
 */
@API(status = API.Status.INTERNAL)
public record SagaTimers<M>(TimerScheduler<M> timers, Function<Runnable, M> toMessage) {

  /** Below Pekko's limit even with the shortest tick, 1 ms. */
  private static final Duration MAX_DELAY = Duration.ofDays(20);

  private static final Duration CENTURY = Duration.ofDays(36_500);

  /** Limits a duration to 100 years, so that arithmetic on instants and nanoseconds is safe. */
  public static Duration bounded(Duration duration) {
    return duration.compareTo(CENTURY) > 0 ? CENTURY : duration;
  }

  /** Starts the timer, replacing any with the same key. A negative delay counts as zero. */
  public void start(Object key, M message, Duration delay) {
    if (delay.compareTo(MAX_DELAY) > 0) {
      M rest = toMessage.apply(() -> start(key, message, delay.minus(MAX_DELAY)));
      timers.startSingleTimer(key, rest, MAX_DELAY);
    } else {
      timers.startSingleTimer(key, message, delay.isNegative() ? Duration.ZERO : delay);
    }
  }

  public void cancel(Object key) {
    timers.cancel(key);
  }
}
