package dev.troupe.benchmarks.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.cluster.ClusterSpec;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stores and replays hints on two JVMs. */
@Tag("cluster")
@Timeout(240)
class StoreSmokeTest {

  @TempDir Path folder;

  @Test
  void hintsAreKeptAndReplayed() throws Exception {
    var outcome =
        HintsRun.run(folder.resolve("run"), 2_000, Optional.empty(), ClusterSpec.DEFAULT_JVM_FLAGS);
    assertThat(outcome.writes()).isEqualTo(2_000);
    assertThat(outcome.hints())
        .as("one for each, and for those that were written late")
        .isBetween(2_000L, 2_500L);
    assertThat(outcome.expired()).isZero();
    assertThat(outcome.fsyncs()).isBetween(1.0, 2_000.0);
    assertThat(outcome.disk()).isGreaterThan(outcome.bytes() / 2);
    var table = new HintsMain();
    table.row("none", outcome);
    assertThat(table.toString()).contains("| none | " + outcome.hints() + " | ");
  }
}
