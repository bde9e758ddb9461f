package dev.troupe.time.bounded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TimeIntervalTest {

  private static final Instant NOON = Instant.parse("2026-12-21T12:00:00Z");
  private static final Duration ERROR = Duration.ofMillis(7);

  /** Two clocks, each within its error bound. */
  @Test
  void certainOrderMatchesTheTrueOrder() {
    var random = new SplittableRandom(1);
    int certain = 0;
    for (int i = 0; i < 10_000; i++) {
      Instant first = NOON.plusMillis(random.nextInt(50));
      Instant second = NOON.plusMillis(random.nextInt(50));
      var one = TimeInterval.around(first.plusMillis(random.nextInt(-7, 8)), ERROR);
      var other = TimeInterval.around(second.plusMillis(random.nextInt(-7, 8)), ERROR);
      if (one.isBefore(other)) {
        certain++;
        assertThat(first).isBefore(second);
      }
      assertThat(one.overlaps(other)).isEqualTo(!one.isBefore(other) && !other.isBefore(one));
      if (one.isAfter(other.latest())) {
        assertThat(first)
            .as("true time, given %s.isAfter(%s)", one, other.latest())
            .isAfter(second);
      }
    }
    assertThat(certain).isPositive();
  }

  @Test
  void anIntervalBeginsBeforeItEnds() {
    assertThatThrownBy(() -> new TimeInterval(NOON, NOON.minusMillis(1)))
        .hasMessageContaining("cannot begin at");
  }
}
