package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The timers that a {@link SagaMachine} still needs. A cancelled timer can elapse nevertheless,
 * because its message may be stashed during a write. So each is checked here when it is handled.
 */
@API(status = API.Status.INTERNAL)
public final class Timers {
  /** Pekko's scheduler takes at most 2^31 ticks, so a longer timer runs in parts. */
  private static final Duration MAX_PART = Duration.ofDays(20);

  private static final Duration CENTURY = Duration.ofDays(36_500);

  private record Slot(Timer.Kind kind, RequestKey subject) {}

  private record Running(Timer timer, Duration length, Instant due) {}

  private final LongSupplier numbers;
  private final Map<Slot, Running> running = new LinkedHashMap<>();

  /** The numbers must differ from those of all timers that can still elapse. */
  Timers(LongSupplier numbers) {
    this.numbers = numbers;
  }

  /** Limits a duration to 100 years, so that arithmetic on instants and nanoseconds is safe. */
  public static Duration bounded(Duration duration) {
    return shorter(duration, CENTURY);
  }

  static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /** Starts or replaces a timer. A negative delay counts as zero. */
  void start(Timer.Kind kind, RequestKey subject, Duration delay, Output out) {
    cancel(kind, subject, out);
    var timer = new Timer(kind, subject, numbers.getAsLong());
    Duration length = delay.isNegative() ? Duration.ZERO : bounded(delay);
    running.put(new Slot(kind, subject), new Running(timer, length, out.now().plus(length)));
    out.perform(new Action.StartTimer(timer, shorter(length, MAX_PART)));
  }

  void cancel(Timer.Kind kind, RequestKey subject, Output out) {
    Running cancelled = running.remove(new Slot(kind, subject));
    if (cancelled != null) {
      out.perform(new Action.CancelTimer(cancelled.timer()));
    }
  }

  boolean isRunning(Timer.Kind kind, RequestKey subject) {
    return running.containsKey(new Slot(kind, subject));
  }

  /** Takes a timer that has elapsed, and returns false if it is stale or has time left. */
  boolean take(Timer timer, Output out) {
    var slot = new Slot(timer.kind(), timer.subject());
    Running current = running.get(slot);
    if (current == null || !current.timer().equals(timer)) {
      return false;
    }
    running.remove(slot);
    Duration left = current.length().minus(MAX_PART);
    if (left.isPositive()) {
      start(timer.kind(), timer.subject(), left, out);
    }
    return !left.isPositive();
  }

  /** Sets the timers to a clock that has jumped. One that was set back prolongs only the waits. */
  void followClock(Duration correction, Output out) {
    for (Running it : dueTimes().toList()) {
      Timer.Kind kind = it.timer().kind();
      Instant due =
          correction.isNegative() && kind != Timer.Kind.WAIT ? it.due().plus(correction) : it.due();
      start(kind, it.timer().subject(), Duration.between(out.now(), due), out);
    }
  }

  Optional<Instant> nextDueTime() {
    return dueTimes().map(Running::due).min(Instant::compareTo);
  }

  private Stream<Running> dueTimes() {
    return running.values().stream().filter(it -> it.timer().kind().isDueTime());
  }
}
