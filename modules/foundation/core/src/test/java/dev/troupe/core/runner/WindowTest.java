package dev.troupe.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default limit of a saga step, with an endless backlog, against models of providers. */
class WindowTest {
  private static final long SECOND = 1_000_000_000;
  private static final long MINUTE = 60 * SECOND;

  private record End(int call, long time, boolean hasSucceeded) {}

  private final Permits<Integer> permits =
      new Permits<>(new CallLimit(64, 1_000, Duration.ofSeconds(10)), 0);
  private final PriorityQueue<End> open =
      new PriorityQueue<>(Comparator.comparingLong(End::time).thenComparingInt(End::call));
  private final Random random = new Random(1);
  private long timeout = 2 * MINUTE;
  private long clientTimeout = Long.MAX_VALUE;
  private double errorRate;
  private long now;
  private int calls;
  private int successes;

  /**
   * @param provider returns how long a call takes that starts at this time
   */
  private void run(long duration, LongUnaryOperator provider) {
    successes = 0;
    for (long end = now + duration; now < end; now += SECOND / 50) {
      while (!open.isEmpty() && open.peek().time() <= now) {
        End it = open.remove();
        permits.release(it.call(), it.hasSucceeded(), now);
        successes += it.hasSucceeded() ? 1 : 0;
      }
      while (permits.isAvailable(now)) {
        long latency = provider.applyAsLong(now);
        long limit = Math.min(timeout, clientTimeout);
        boolean succeeds = latency < limit && random.nextDouble() >= errorRate;
        open.add(new End(++calls, now + Math.min(latency, limit), succeeds));
        permits.acquire(calls, timeout, now);
      }
    }
  }

  /** Serves the requests in order, also those whose clients have given up. */
  private LongUnaryOperator queueing(int workers, long service) {
    var free = new PriorityQueue<Long>();
    return start -> {
      long begin = free.size() < workers ? start : Math.max(start, free.remove());
      long end = begin + service * random.nextInt(90, 111) / 100;
      free.add(end);
      return end - start;
    };
  }

  @ParameterizedTest
  @CsvSource({
    "8, 2, 10, 85",
    "8, 5, 30, 85",
    "4, 10, 60, 85",
    "2, 1, 5, 80",
    "20, 5, 10, 80",
    "1, 2, 10, 60"
  })
  void providerThatQueuesKeepsMostOfItsCapacityDespiteAClientTimeout(
      int workers, long serviceSeconds, long timeoutSeconds, int percent) {
    clientTimeout = timeoutSeconds * SECOND;
    var provider = queueing(workers, serviceSeconds * SECOND);
    run(10 * MINUTE, provider);
    run(60 * MINUTE, provider);

    assertThat(successes).isGreaterThan((int) (36L * percent * workers / serviceSeconds));
  }

  @ParameterizedTest
  @CsvSource({"0, 5, 5", "0.01, 5, 5", "0.12, 5, 5", "0.5, 5, 5", "0.12, 8, 30"})
  void limitReturnsAfterAHangEvenIfSomeCallsAreFast(double fastShare, long seconds, int minutes) {
    timeout = 10 * SECOND;
    LongUnaryOperator healthy =
        start ->
            random.nextDouble() < fastShare
                ? SECOND / 5
                : seconds * SECOND + random.nextLong(-SECOND / 2, SECOND / 2);
    run(MINUTE, healthy);
    run(MINUTE, start -> Long.MAX_VALUE);
    run(minutes * MINUTE, healthy);

    assertThat(permits.open()).isGreaterThanOrEqualTo(64);
  }

  @ParameterizedTest
  @CsvSource({"5, 5", "4, 6", "1, 34"})
  void errorsThatTakeAsLongAsSuccessesCostLittleThroughput(long fromSeconds, long toSeconds) {
    errorRate = 0.2;
    run(30 * MINUTE, start -> random.nextLong(fromSeconds * SECOND, toSeconds * SECOND + 1));

    assertThat(calls).isGreaterThan((int) (0.9 * 64 * 3600 / (double) (fromSeconds + toSeconds)));
  }

  @Test
  void limitReturnsAfterAFailingProviderHasBecomePermanentlySlower() {
    errorRate = 0.2;
    run(MINUTE, start -> SECOND / 10);
    run(10 * MINUTE, start -> random.nextLong(4 * SECOND, 6 * SECOND));

    assertThat(permits.open()).isGreaterThanOrEqualTo(60);
  }
}
