package dev.troupe.benchmarks.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.benchmarks.load.Forks;
import dev.troupe.simulation.network.Messages;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that the benchmark runs. It asserts nothing about speed. */
class SmokeTest {

  @Test
  void aRowOfGossipIsMeasuredAndShown() throws Exception {
    Row row = new Row(Row.Kind.GOSSIP, 20, Messages.COPIED, Duration.ofMillis(500), 1, 3);
    assertThat(Forks.decode(Forks.encode(row), Row.class)).isEqualTo(row);
    Measured measured = Forks.results(Measured.class, RowMain.class, Forks.encode(row)).getFirst();
    double messages = measured.samples(Measured.MESSAGES).median();
    assertThat(messages).isPositive();
    assertThat(measured.samples(Measured.CROSSING).median())
        .isBetween(0.7 * messages, 0.8 * messages);
    var table = new SuiteMain("-Xmx1g", 3);
    table.add(row, measured);
    assertThat(table.toString()).contains("Flags: `-Xmx1g`", "\n| gossip, 20 nodes | copied | ");
  }

  @Test
  void aClusterServesAllCarts() {
    try (ShopRun run = ShopRun.of(3)) {
      run.join();
      run.serve(Duration.ofSeconds(10));
      assertThat(run.shop().carts()).isEqualTo(10);
    }
  }

  @Test
  void theChaosRunAcknowledgesSomethingAndRepeatsItself() {
    assertThat(ChaosRun.run(1)).isEqualTo(ChaosRun.run(1)).isNotEqualTo(ChaosRun.run(2));
  }
}
