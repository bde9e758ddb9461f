package dev.troupe.transactions.saga;

import dev.troupe.core.extension.RetryPolicy;
import java.time.Duration;

/**
 * The retry policy of an action that gets no reply, or {@code Overloaded}. It uses exponential
 * backoff with "equal jitter": each delay is chosen at random between half its length and the whole
 * (Brooker, <i>Exponential backoff and jitter</i>, 2015).
 *
 * @param patience the timeout of one attempt; positive
 * @param attempts the total number of attempts, at least 1, or {@link #UNTIL_DEADLINE}
 * @param first the delay after the first attempt, before jitter
 * @param factor the multiplier of the delay, from 1 to 100
 * @param most the maximum delay
 * @deprecated use {@link RetryPolicy} with {@link Step#retried(RetryPolicy, Duration)}
 */
@Deprecated
public record Retry(Duration patience, int attempts, Duration first, double factor, Duration most) {

  /** Unlimited attempts. Allowed only for an action before the pivot of a saga with a deadline. */
  public static final int UNTIL_DEADLINE = Integer.MAX_VALUE;

  private static final double JITTER = 0.5;

  /** Five attempts with a timeout of 2 s, and delays that double from 200 ms up to 10 s. */
  public static final Retry USUAL = of(5, Duration.ofSeconds(2));

  /**
   * @throws IllegalArgumentException if a value is out of range
   */
  public Retry {
    refuse(patience.isNegative() || patience.isZero(), "timeout", patience, "more than 0");
    refuse(attempts < 1, "attempts", attempts, "1 or more");
    refuse(first.isNegative() || first.isZero(), "first", first, "more than 0");
    refuse(!(factor >= 1 && factor <= 100), "factor", factor, "from 1 to 100");
    refuse(most.compareTo(first) < 0, "most", most, "at least first = " + first);
  }

  /** Returns a policy with this number of attempts and this timeout, and the default delays. */
  public static Retry of(int attempts, Duration patience) {
    return new Retry(patience, attempts, Duration.ofMillis(200), 2, Duration.ofSeconds(10));
  }

  /** Returns a policy with a single attempt. */
  public static Retry never(Duration patience) {
    return of(1, patience);
  }

  /** Returns a policy that retries until the saga's deadline. */
  public static Retry untilDeadline(Duration patience) {
    return of(UNTIL_DEADLINE, patience);
  }

  /** Returns this policy with other delays. */
  public Retry delays(Duration first, double factor, Duration most) {
    return new Retry(patience, attempts, first, factor, most);
  }

  RetryPolicy policy() {
    return new RetryPolicy(attempts, first, factor, most, JITTER);
  }

  private static void refuse(boolean bad, String name, Object value, String remedy) {
    if (bad) {
      throw new IllegalArgumentException("retry: %s = %s: use %s".formatted(name, value, remedy));
    }
  }

  /** Returns {@link #patience()} under its standard name. */
  public Duration timeout() {
    return patience;
  }
}
