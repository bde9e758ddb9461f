package dev.troupe.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestartPausesTest {

  private final RestartPauses pauses = new RestartPauses();

  @Test
  void backoffGrowsToALimitAndResetsAfterAStableRun() {
    assertThat(Stream.generate(() -> pauses.after(Duration.ofSeconds(3)).toMillis()).limit(7))
        .containsExactly(500L, 1_000L, 2_000L, 4_000L, 8_000L, 10_000L, 10_000L);
    assertThat(pauses.after(Duration.ofSeconds(11))).isEqualTo(RestartPauses.FIRST);
    assertThat(pauses.after(Duration.ofSeconds(3))).isEqualTo(Duration.ofSeconds(1));
  }
}
