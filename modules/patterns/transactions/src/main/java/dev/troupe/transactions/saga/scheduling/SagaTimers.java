package dev.troupe.transactions.saga.scheduling;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Single timers of any length, for a persistent actor.
 *
 * <p>Pekko discards the message of a replaced timer only until the actor has stashed it, as it does
 * during a write. So each timer is checked again when it is handled.
 *
 * <p>Pekko's scheduler throws for a delay above 2^31 ticks, so a longer timer runs as a chain of
 * shorter ones.
 */
@API(status = API.Status.INTERNAL)
public final class SagaTimers<M> {

  /** Below Pekko's limit even with the shortest tick, 1 ms. */
  private static final Duration MAX_DELAY = Duration.ofDays(20);

  private static final Duration CENTURY = Duration.ofDays(36_500);

  /**
   * A timer that has elapsed.
   *
   * @param left the rest of a longer delay
   */
  public record Elapsed<M>(Object key, long number, M message, Duration left) {}

  private record Running<M>(Elapsed<M> timer, Instant due) {}

  private final TimerScheduler<M> timers;
  private final Supplier<Instant> clock;
  private final Function<Elapsed<M>, M> toMessage;
  private final Map<Object, Running<M>> current = new LinkedHashMap<>();
  private long started;

  /**
   * @param toMessage wraps what the actor must pass to {@link #take}
   */
  public SagaTimers(
      TimerScheduler<M> timers, Function<Elapsed<M>, M> toMessage, Supplier<Instant> clock) {
    this.clock = clock;
    this.timers = timers;
    this.toMessage = toMessage;
  }

  /** Limits a duration to 100 years, so that arithmetic on instants and nanoseconds is safe. */
  public static Duration bounded(Duration duration) {
    return duration.compareTo(CENTURY) > 0 ? CENTURY : duration;
  }

  /** Starts the timer, replacing any with the same key. A negative delay counts as zero. */
  public void start(Object key, M message, Duration delay) {
    Duration part = delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
    var timer = new Elapsed<>(key, ++started, message, delay.minus(part));
    current.put(key, new Running<>(timer, clock.get().plus(bounded(delay))));
    timers.startSingleTimer(key, toMessage.apply(timer), part.isNegative() ? Duration.ZERO : part);
  }

  /** Returns the message of the timer with this key, until it is taken or cancelled. */
  public Optional<M> pending(Object key) {
    return Optional.ofNullable(current.get(key)).map(it -> it.timer().message());
  }

  /** Returns the timer's message, unless it was replaced or cancelled, or has time left. */
  public Optional<M> take(Elapsed<M> timer) {
    Running<M> running = current.get(timer.key());
    if (running == null || !running.timer().equals(timer)) {
      return Optional.empty();
    }
    current.remove(timer.key());
    if (timer.left().isPositive()) {
      start(timer.key(), timer.message(), timer.left());
      return Optional.empty();
    }
    return Optional.of(timer.message());
  }

  /** Starts some timers again for the time that they have left, after the clock has jumped. */
  public void restart(Predicate<M> which) {
    for (Running<M> it : running(which).toList()) {
      start(it.timer().key(), it.timer().message(), Duration.between(clock.get(), it.due()));
    }
  }

  /** Moves the due times of some timers with a clock that has jumped, so their delays stay. */
  public void shift(Predicate<M> which, Duration jump) {
    for (Running<M> it : running(which).toList()) {
      current.put(it.timer().key(), new Running<>(it.timer(), it.due().plus(jump)));
    }
  }

  /** Returns when the first of some timers is due. */
  public Optional<Instant> first(Predicate<M> which) {
    return running(which).map(Running::due).min(Instant::compareTo);
  }

  /** Returns the pending messages of one type. */
  public <T extends M> Stream<T> messages(Class<T> type) {
    return running(type::isInstance).map(it -> type.cast(it.timer().message()));
  }

  private Stream<Running<M>> running(Predicate<M> which) {
    return current.values().stream().filter(it -> which.test(it.timer().message()));
  }

  public void cancel(Object key) {
    current.remove(key);
    timers.cancel(key);
  }
}
