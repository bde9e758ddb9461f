package dev.troupe.benchmarks.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the benchmark's operations on three nodes in this JVM. */
@Tag("cluster")
@Timeout(120)
class CoordinationSmokeTest {

  private static final Duration SHORT = Duration.ofMillis(500);

  @TempDir Path folder;

  @Test
  void locksLeasesAndWatches() throws Exception {
    try (var run = new CoordinationRun(folder)) {
      var handOvers = run.handOvers(4, SHORT);
      var renewals = run.renewals(100, SHORT);
      assertThat(List.of(handOvers, renewals))
          .allMatch(round -> round.count() > 0 && round.failed() == 0);
      assertThat(run.takeOver(SHORT)).isGreaterThanOrEqualTo(SHORT);
      assertThat(CoordinationMain.row(4, List.of(handOvers))).contains("| 4 | ");
    }
  }
}
