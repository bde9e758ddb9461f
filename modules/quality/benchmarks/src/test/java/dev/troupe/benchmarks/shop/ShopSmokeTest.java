package dev.troupe.benchmarks.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.cluster.ClusterSpec;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that orders complete on three JVMs and that their cost is counted. */
@Tag("cluster")
@Timeout(180)
class ShopSmokeTest {

  @TempDir Path folder;

  @Test
  void ordersCompleteAndFsyncsAreCounted() {
    try (var shop = ShopRun.start(folder.resolve("run"), false, ClusterSpec.DEFAULT_JVM_FLAGS)) {
      var row = shop.measure(3, Duration.ofMillis(300), 2, Duration.ofMillis(500));
      assertThat(row.failed()).isZero();
      assertThat(row.sagas()).isPositive();
      // A saga alone needs nine fsyncs, and fewer when it shares writes with others.
      assertThat(row.forces() / row.sagas()).isBetween(1.0, 12.0);
      var table = new ShopTable(2, Duration.ofMillis(500));
      table.row("orchestrated", row);
      assertThat(table.toString()).contains("| 3 clients | ");
      assertThat(row.nodeCpu()).isPositive();
      var paced = shop.measureAtRate(20, Duration.ZERO, 1, Duration.ofMillis(500));
      assertThat(paced.sagas()).isEqualTo(10);
    }
    assertThat(folder.resolve("run")).doesNotExist();
  }
}
