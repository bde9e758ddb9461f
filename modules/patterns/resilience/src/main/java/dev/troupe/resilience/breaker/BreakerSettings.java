package dev.troupe.resilience.breaker;

import com.typesafe.config.Config;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The settings of a circuit breaker, named as in resilience4j.
 *
 * @param failureRateThreshold the percentage of failed calls at which it opens
 * @param slowCallRateThreshold the percentage of slow calls at which it opens
 * @param slowCallDurationThreshold a call that takes longer is slow
 * @param timed whether the sliding window is time-based instead of count-based
 * @param slidingWindowSize in calls or seconds
 * @param minimumNumberOfCalls it stays closed with fewer calls in the window
 * @param permittedNumberOfCallsInHalfOpenState the number of trial calls
 * @param waitDurationInOpenState how long it stays open the first time
 * @param exponentialBackoffMultiplier by which that grows each time it opens again
 * @param exponentialMaxWaitDurationInOpenState the longest time it stays open
 * @param maxWaitDurationInHalfOpenState how long after the last trial call started it opens again
 *     if results are missing; zero waits indefinitely
 * @param leastPatience a timeout of a call that had less time than this is not counted as a failure
 */
public record BreakerSettings(
    double failureRateThreshold,
    double slowCallRateThreshold,
    Duration slowCallDurationThreshold,
    boolean timed,
    int slidingWindowSize,
    int minimumNumberOfCalls,
    int permittedNumberOfCallsInHalfOpenState,
    Duration waitDurationInOpenState,
    double exponentialBackoffMultiplier,
    Duration exponentialMaxWaitDurationInOpenState,
    Duration maxWaitDurationInHalfOpenState,
    Duration leastPatience) {

  private static final int MAX = 1_000_000;

  /**
   * Reads the settings below a path.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static BreakerSettings from(Config config, String path) {
    var keys =
        new Keys(RenamedSettings.apply(config, path, "troupe.resilience.default.circuit-breaker"));
    Duration wait = keys.duration(path + ".wait-duration-in-open-state", Duration.ofMillis(1));
    Duration maxWait =
        keys.duration(path + ".exponential-max-wait-duration-in-open-state", Duration.ofMillis(1));
    String windowType =
        keys.choice(
            path + ".sliding-window-type",
            "count-based",
            "time-based",
            "COUNT_BASED",
            "TIME_BASED");
    return new BreakerSettings(
        keys.number(path + ".failure-rate-threshold", 0.001, 100),
        keys.number(path + ".slow-call-rate-threshold", 0.001, 100),
        keys.duration(path + ".slow-call-duration-threshold", Duration.ofMillis(1)),
        windowType.matches("time-based|TIME_BASED"),
        keys.integer(path + ".sliding-window-size", 1, MAX),
        keys.integer(path + ".minimum-number-of-calls", 1, MAX),
        keys.integer(path + ".permitted-number-of-calls-in-half-open-state", 1, MAX),
        wait,
        keys.number(path + ".exponential-backoff-multiplier", 1, 100),
        Collections.max(List.of(wait, maxWait)),
        keys.duration(path + ".max-wait-duration-in-half-open-state", Duration.ZERO),
        keys.duration(path + ".min-call-timeout", Duration.ZERO));
  }

  /** A count-based window never holds more calls than its size. */
  int enough() {
    return timed ? minimumNumberOfCalls : Math.min(minimumNumberOfCalls, slidingWindowSize);
  }

  /**
   * Returns how long the circuit stays open.
   *
   * @param times how often in a row it has opened, from 1
   */
  Duration wait(int times) {
    Duration max = exponentialMaxWaitDurationInOpenState;
    return RetryPolicy.backoff(
        waitDurationInOpenState, exponentialBackoffMultiplier, max, 0, times, 0);
  }
}
