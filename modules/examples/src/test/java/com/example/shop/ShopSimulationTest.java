package com.example.shop;

import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.junit.SimulationTest;

/** Takes the unchanged shop through crashes, partitions and deployments, without a script. */
class ShopSimulationTest {

  @SimulationTest(seeds = 1)
  void ordersStockAndMoneyAgreeAfterEveryStage(long seed) {
    ClusterCheck.of(ShopWorkload.class).run(seed);
  }
}
