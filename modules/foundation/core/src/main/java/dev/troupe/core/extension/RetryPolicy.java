package dev.troupe.core.extension;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * How jobs, saga steps, outbox messages and view events are retried: with exponential backoff and
 * jitter. After a failed attempt, an item waits for {@link #delay} if {@link #retries} is true, and
 * otherwise becomes one of the {@link DeadLetters}.
 *
 * @param maxAttempts including the first; at least 1
 * @param initialDelay the delay after the first attempt, before jitter; positive
 * @param multiplier by which each delay grows, from 1 to 100
 * @param maxDelay at least the initial delay. More than 200 days counts as 200 days
 * @param jitter the fraction by which a delay may be shortened, from 0 to 1
 */
@API(status = API.Status.STABLE)
public record RetryPolicy(
    int maxAttempts, Duration initialDelay, double multiplier, Duration maxDelay, double jitter) {

  /** 1,500 attempts, with delays that double from a second to a minute: at least 12 hours. */
  public static final RetryPolicy DEFAULT =
      new RetryPolicy(1_500, Duration.ofSeconds(1), 2, Duration.ofMinutes(1), 0.5);

  /**
   * @throws IllegalArgumentException if a value is out of range
   */
  public RetryPolicy {
    require(maxAttempts >= 1, "maxAttempts", maxAttempts, "1 or more");
    require(initialDelay.isPositive(), "initialDelay", initialDelay, "a positive duration");
    require(multiplier >= 1 && multiplier <= 100, "multiplier", multiplier, "1 to 100");
    require(maxDelay.compareTo(initialDelay) >= 0, "maxDelay", maxDelay, "at least initialDelay");
    require(jitter >= 0 && jitter <= 1, "jitter", jitter, "0 to 1");
    maxDelay = Actors.capped(maxDelay);
    initialDelay = Actors.capped(initialDelay);
  }

  /** Reads the policy from a section, such as {@code troupe.outbox}. */
  @API(status = API.Status.INTERNAL)
  public static RetryPolicy from(Config config, String section) {
    var keys = new Keys(config);
    Duration initial = keys.duration(section + ".wait-duration", Duration.ofMillis(1));
    return new RetryPolicy(
        keys.integer(section + ".max-attempts", 1, 1_000_000_000),
        initial,
        keys.number(section + ".exponential-backoff-multiplier", 1, 100),
        keys.duration(section + ".exponential-max-wait-duration", initial),
        keys.number(section + ".jitter", 0, 1));
  }

  /** Returns this policy with another number of attempts. */
  public RetryPolicy withMaxAttempts(int maxAttempts) {
    return new RetryPolicy(maxAttempts, initialDelay, multiplier, maxDelay, jitter);
  }

  /** Returns this policy with other delays. */
  public RetryPolicy withDelays(Duration initialDelay, Duration maxDelay) {
    return new RetryPolicy(maxAttempts, initialDelay, multiplier, maxDelay, jitter);
  }

  /**
   * Returns whether a failure is a {@link RejectedException} that the application created. One that
   * Troupe created, such as for a full queue, is not final, even if it passed through the
   * application's code.
   */
  public static boolean isFinal(Throwable failure) {
    return FailureKind.of(failure) == FailureKind.REFUSAL;
  }

  /** Returns whether another attempt follows this failed one. The first has the number 1. */
  public boolean retries(int attempt, Throwable failure) {
    return attempt < maxAttempts && !isFinal(failure);
  }

  /** Returns the delay after a failed attempt. It takes one {@code nextDouble()} for the jitter. */
  public Duration delay(int attempt, RandomGenerator random) {
    return delay(attempt, random.nextDouble());
  }

  /** Returns the delay for a random number in [0, 1). */
  @API(status = API.Status.INTERNAL)
  public Duration delay(int attempt, double random) {
    return backoff(initialDelay, multiplier, maxDelay, jitter, attempt, random);
  }

  /** The formula of every backoff, for a random number in [0, 1). */
  @API(status = API.Status.INTERNAL)
  public static Duration backoff(
      Duration initial,
      double multiplier,
      Duration max,
      double jitter,
      int attempt,
      double random) {
    double whole = initial.toNanos() * StrictMath.pow(multiplier, attempt - 1.0);
    double capped = Math.min(max.toNanos(), whole);
    return Duration.ofNanos((long) (capped * (1 - jitter + jitter * random)));
  }

  private static void require(boolean isValid, String name, Object value, String remedy) {
    if (!isValid) {
      throw new IllegalArgumentException(
          "Invalid retry policy with %s = %s: use %s".formatted(name, value, remedy));
    }
  }
}
