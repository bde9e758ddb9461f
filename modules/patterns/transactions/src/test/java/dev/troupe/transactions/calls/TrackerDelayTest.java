package dev.troupe.transactions.calls;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrackerDelayTest {
  private long now;
  private final TrackerDelay delay = new TrackerDelay(() -> now);

  private void send(int calls) {
    IntStream.range(0, calls).forEach(any -> delay.sent());
  }

  private void receive(int calls, Duration interval) {
    for (int call = 0; call < calls; call++) {
      now += interval.toNanos();
      delay.received();
    }
  }

  private boolean exceeds(Duration perStep) {
    return delay.makesLate(ofSeconds(10), it -> it.compareTo(perStep) > 0);
  }

  @Test
  void slowFirstCallsOfAColdJvmDoNotRejectABurst() {
    send(3);
    receive(3, ofMillis(100));
    send(1_000);

    assertThat(exceeds(ofSeconds(1))).isFalse();
  }

  @Test
  void pauseIsNoBacklog() {
    send(10);
    receive(1, ofSeconds(3));

    assertThat(exceeds(ofSeconds(1))).isFalse();
  }

  @Test
  void marginAppliesOnlyAfterARejection() {
    send(2_000);
    receive(1_000, ofMillis(1));

    assertThat(exceeds(ofSeconds(3))).isFalse();
    assertThat(exceeds(ofMillis(500))).isTrue();
    assertThat(exceeds(ofSeconds(3))).isTrue();

    receive(1_000, ofMillis(1));
    assertThat(exceeds(ofMillis(1))).isFalse();
  }

  @Test
  void backlogThatOutlastsTheTimeoutIsNoBurst() {
    send(1_000);
    for (int second = 1; second <= 10; second++) {
      send(1_000);
      receive(1_000, ofMillis(1));

      assertThat(exceeds(ofMillis(1_500))).isEqualTo(second == 10);
    }
  }
}
