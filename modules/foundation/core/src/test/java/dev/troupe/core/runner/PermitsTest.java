package dev.troupe.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PermitsTest {
  private final Permits<Integer> permits =
      new Permits<>(new CallLimit(4, 20, Duration.ofNanos(10)), 0);
  private int calls;

  private void fill(long now) {
    while (permits.isAvailable(now)) {
      permits.acquire(calls++, now);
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
  void dependencyThatHangsGetsAQuarterOfTheStragglers() {
    for (long now = 0; now < 1_000; now++) {
      fill(now);
    }
    assertThat(permits.open()).isEqualTo(4 + 5);
    assertThat(permits.nanosUntilAvailable(1_000)).isEmpty();
  }

  @Test
  void overtakenCallsPassTheirPermitsOnUpToTheLimit() {
    for (int now = 0; now < 1_000 && permits.isAvailable(now); now++) {
      permits.acquire(now, now);
      if (now % 5 != 0) {
        permits.release(now, true, now);
      }
    }
    assertThat(permits.open()).isEqualTo(4 + 20);
  }

  @Test
  void strictLimitHasNoStragglers() {
    var strict = new Permits<Integer>(CallLimit.strict(1), 0);
    strict.acquire(1, 0);
    assertThat(strict.isAvailable(Long.MAX_VALUE)).isFalse();
    strict.release(1, false, 1);
    assertThat(strict.isAvailable(1)).isTrue();
  }
}
