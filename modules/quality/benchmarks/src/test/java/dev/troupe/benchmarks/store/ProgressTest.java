package dev.troupe.benchmarks.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressTest {

  @Test
  void aStallShowsInItsTenthOfTheRun() {
    var progress = new Progress();
    for (int second = 0; second <= 20; second++) {
      progress.add(TimeUnit.SECONDS.toNanos(second), 100L * Math.min(second, 18));
    }
    assertThat(progress.rates().values()).hasSize(10).endsWith(100.0, 0.0);
  }

  @Test
  void twoReadingsGiveOneRate() {
    var progress = new Progress();
    progress.add(0, 10);
    progress.add(TimeUnit.SECONDS.toNanos(2), 30);
    assertThat(progress.rates().values()).containsExactly(10.0);
  }
}
