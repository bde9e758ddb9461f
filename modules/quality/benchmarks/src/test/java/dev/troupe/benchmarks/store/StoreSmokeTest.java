package dev.troupe.benchmarks.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.cluster.ClusterSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reads and writes keys on three JVMs, and stores and replays hints on two. */
@Tag("cluster")
@Timeout(240)
class StoreSmokeTest {

  private static final Duration SHORT = Duration.ofMillis(500);

  /** Generous, because the test checks that requests succeed, not how fast. */
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  @TempDir Path folder;

  @Test
  void readsAndWritesSucceedWithOneReplicaDead() throws Exception {
    try (var store =
        StoreRun.start(folder.resolve("run"), 4, 5, 1024, TIMEOUT, ClusterSpec.DEFAULT_JVM_FLAGS)) {
      answered(store.writes(4, Duration.ZERO, 1, SHORT));
      answered(store.reads(4, Duration.ZERO, 1, SHORT));
      store.kill();
      store.writes(4, Duration.ZERO, 1, SHORT); // some are in flight to the dead node
      answered(store.writes(4, Duration.ZERO, 1, SHORT));
      assertThat(store.hints(HintCounters::stored)).isPositive();
      var table = new StoreMain();
      table.row("one dead", "read", 4, store.reads(4, Duration.ZERO, 1, SHORT));
      assertThat(table.toString()).contains("| one dead | read | 4 | ");
    }
  }

  private static void answered(StoreRun.Row row) {
    assertThat(row.cpu()).isPositive();
    assertThat(row.rounds()).allMatch(round -> round.count() > 0 && round.failed() == 0);
  }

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
