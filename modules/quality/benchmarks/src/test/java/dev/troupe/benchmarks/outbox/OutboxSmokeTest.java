package dev.troupe.benchmarks.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the benchmark runs. */
@Tag("cluster")
@Timeout(120)
class OutboxSmokeTest {

  @TempDir Path folder;

  @Test
  void eventsAreSent() throws Exception {
    var time = Duration.ofSeconds(2);
    var rates = OutboxMain.perSecond(folder.resolve("nodes"), 16, time, time, 1);
    assertThat(rates.median()).isPositive();
    assertThat(OutboxMain.row(16, rates)).contains("| 16 | ");
  }
}
