package dev.troupe.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PermitsTest {
  private static final long TIMEOUT = 1_000;

  private final Permits<Integer> permits =
      new Permits<>(new CallLimit(4, 20, Duration.ofNanos(10)), 0);
  private int calls;

  private void fill(long now) {
    while (permits.isAvailable(now)) {
      permits.acquire(calls++, TIMEOUT, now);
    }
  }

  @Test
  void dependencyThatWorksThroughAQueueGetsNoFurtherCalls() {
    for (int call = 0; call < 100; call++) {
      fill(9L * call);
      assertThat(permits.open()).isEqualTo(4);
      permits.release(call, true, 9L * (call + 1));
    }
  }

  @Test
  void dependencyThatHangsGetsProbesAtGrowingIntervals() {
    for (long now = 0; now <= 10 + 20 + 30 + 39; now++) {
      fill(now);
    }
    assertThat(permits.open()).isEqualTo(4 + 3);
  }

  @Test
  void slowDependencyGetsOnlyAFewProbes() {
    for (int now = 0; now < 10_000; now++) {
      if (now % 25 == 24) {
        permits.release(now / 25, true, now);
      }
      fill(now);
      assertThat(permits.open()).isLessThanOrEqualTo(4 + 2);
    }
  }

  @Test
  void probeThatSucceedsAtOnceFreesAllPermits() {
    fill(0);
    fill(10);
    permits.release(4, true, 11);
    fill(11);
    assertThat(permits.open()).isEqualTo(4 + 4);
  }

  @Test
  void overtakenCallsPassTheirPermitsOnUpToTheLimit() {
    for (int now = 0; now < 1_000 && permits.isAvailable(now); now++) {
      permits.acquire(now, TIMEOUT, now);
      if (now % 5 != 0) {
        permits.release(now, true, now);
      }
    }
    assertThat(permits.open()).isEqualTo(4 + 20);
  }

  @Test
  void slowSuccessesRestoreThePermitsThatTimeoutsTook() {
    fill(0);
    for (int call = 0; call < 4; call++) {
      permits.release(call, false, TIMEOUT);
    }
    fill(TIMEOUT);
    assertThat(permits.open()).isEqualTo(1);
    for (int round = 1; round <= 8; round++) {
      long now = TIMEOUT + 900L * round;
      for (int call = 0; call < calls; call++) {
        permits.release(call, true, now);
      }
      fill(now);
    }
    assertThat(permits.open()).isEqualTo(4);
  }

  @Test
  void oneTimeoutAmongSlowSuccessesCostsNoPermitForLong() {
    fill(0);
    permits.release(0, false, TIMEOUT);
    for (int call = 1; call < 4; call++) {
      permits.release(call, true, TIMEOUT);
    }
    fill(TIMEOUT);
    assertThat(permits.open()).isEqualTo(4);
  }

  @Test
  void strictLimitHasNoStragglers() {
    var strict = new Permits<Integer>(CallLimit.strict(1), 0);
    strict.acquire(1, TIMEOUT, 0);
    assertThat(strict.isAvailable(Long.MAX_VALUE)).isFalse();
    strict.release(1, false, 1);
    assertThat(strict.isAvailable(1)).isTrue();
  }
}
