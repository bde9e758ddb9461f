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
  void eventsAreSent() {
    try (var run = new OutboxRun(folder.resolve("nodes"), 16)) {
      var rounds = run.perSecond(Duration.ofSeconds(2), Duration.ofSeconds(2), 1);
      assertThat(rounds.getFirst()).isPositive();
      var table = new OutboxTable(1, Duration.ofSeconds(2));
      table.sent(16, rounds);
      assertThat(table.toString()).contains("| 16 | ");
    }
  }
}
