package dev.troupe.core.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** Drives the policy with a server that answers 100 requests a second, in order. */
class OverloadTest {
  private static final long SECOND = 1_000_000_000;

  private record Request(long timeout, long admittedAt) {}

  private final Overload overload = new Overload(8, 0);
  private final Deque<Request> queue = new ArrayDeque<>();
  private long now;
  private int rejected;
  private boolean isDown;

  private void arrive(int requests, int timeoutSeconds) {
    for (int i = 0; i < requests; i++) {
      if (overload.admit(timeoutSeconds * SECOND, queue.size() >= 10_000, now)) {
        queue.add(new Request(timeoutSeconds * SECOND, now));
      } else {
        rejected++;
      }
    }
  }

  private void offer(int perSecond, int seconds, int timeoutSeconds) {
    for (int tick = 0; tick < 10 * seconds; tick++) {
      arrive(perSecond / 10, timeoutSeconds);
      now += SECOND / 10;
      for (int answers = 0; answers < 10 && !isDown && !queue.isEmpty(); ) {
        Request next = queue.remove();
        boolean isInTime = now - next.admittedAt() < next.timeout();
        overload.ended(next.timeout(), next.admittedAt(), isInTime, now);
        answers += isInTime ? 1 : 0;
      }
    }
  }

  private void answerAll() {
    queue.forEach(it -> overload.ended(it.timeout(), it.admittedAt(), true, now));
    queue.clear();
  }

  @Test
  void lastingOverloadKeepsAQueueOfTwoSeconds() {
    offer(1_000, 30, 10);

    assertThat(queue).hasSizeBetween(100, 200);
  }

  @Test
  void fullQueueProvesAnOverloadLongBeforeAnyTimeout() {
    offer(2_000, 10, 3_600);

    assertThat(rejected).isGreaterThan(5_000);
  }

  @Test
  void burstUsesItsWholeTimeoutBesideOrdinaryTraffic() {
    arrive(5_500, 60);
    offer(50, 120, 60);

    assertThat(rejected).isZero();
  }

  @Test
  void sheddingOutlastsAnEmptyQueueButNotAQuietOne() {
    offer(1_000, 30, 10);
    answerAll();
    arrive(1_000, 10);
    assertThat(queue).hasSizeLessThan(1_000);

    answerAll();
    now += SECOND;
    arrive(1_000, 10);
    assertThat(queue).hasSize(1_000);
  }

  @Test
  void sheddingOutlastsAStallOfTheCallers() {
    offer(2_000, 10, 3_600);
    offer(0, 3, 3_600);
    int before = rejected;

    arrive(100, 3_600);

    assertThat(rejected).isEqualTo(before + 100);
  }

  @Test
  void floodFarBeyondAFullQueueIsRejectedBeforeThePeriodEnds() {
    arrive(100_000, 10);

    assertThat(queue).hasSizeBetween(11_000, 12_000);
  }

  @Test
  void outageIsNoOverload() {
    offer(50, 5, 10);
    isDown = true;
    offer(50, 8, 10);
    isDown = false;
    offer(50, 20, 10);

    assertThat(rejected).isZero();
  }

  @Test
  void impatientClientGetsNoOtherRejected() {
    offer(1_000, 10, 2);
    int before = rejected;

    arrive(1_000, 60);

    assertThat(rejected).isPositive().isEqualTo(before);
  }

  @Test
  void sheddingEndsWithTheLoadAlthoughTheQueueIsStillLong() {
    offer(2_000, 10, 3_600);
    offer(50, 2, 3_600);
    int before = rejected;

    offer(50, 5, 3_600);

    assertThat(rejected).isEqualTo(before);
  }
}
