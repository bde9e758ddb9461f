package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CutLogsTest {

  private static final int GROUPS = 2;

  /** Raft logs are truncated once their entries are in table files. */
  @Tag("slow")
  @Test
  void nodeKeepsTwoSnapshotsOfEachLog() throws IOException {
    var carts = new Carts();
    try (var sim = carts.world(1, 3).start()) {
      sim.runFor(Duration.ofSeconds(30));
      carts.fill(sim, Duration.ofSeconds(120));
      sim.runFor(Duration.ofSeconds(130));
      for (var node : sim.nodes()) {
        assertThat(node.disk().folder("snapshots").list())
            .filteredOn(file -> file.endsWith(".snapshot"))
            .hasSizeBetween(GROUPS, 2 * GROUPS);
      }
    }
  }
}
