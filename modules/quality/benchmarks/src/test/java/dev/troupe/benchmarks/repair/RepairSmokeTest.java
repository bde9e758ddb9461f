package dev.troupe.benchmarks.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the benchmark runs, and that traffic is proportional to the difference. */
@Tag("cluster")
@Timeout(120)
class RepairSmokeTest {

  @TempDir Path folder;

  @Test
  void aRepairSendsLittleMoreThanWhatDiffers() throws Exception {
    try (var run = new RepairRun(folder)) {
      run.fill(10_000);
      var full = run.compareInFull();
      assertThat(full.keys()).isEqualTo(10_000);
      var repair = run.repair(1000, 2);
      assertThat(repair.keys()).isEqualTo(1000);
      assertThat(repair.bytes()).isBetween(full.bytes() / 10, 4 * full.bytes() / 10);
      var table = new RepairMain(10_000, (int) (full.bytes() / full.keys()), 1);
      table.repaired(1000, List.of(repair));
      assertThat(table.toString()).contains("| 1,000 | ");
    }
  }
}
