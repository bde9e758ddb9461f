package com.example.shop;

import dev.troupe.launcher.Scenario;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShopScenarioTest {

  @Test
  void ordersSurviveAKilledNodeInTheSimulation() {
    Scenario.load("shop.conf").simulate(3);
  }

  @Test
  @Tag("cluster")
  void ordersSurviveAKilledNodeOnRealJvms() {
    Scenario.load("shop.conf").runOnJvms();
  }

  @Test
  void waitingSagasSurviveAKilledNodeInTheSimulation() {
    Scenario.load("waiting.conf").simulate(3);
  }

  @Test
  @Tag("cluster")
  void waitingSagasSurviveAKilledNodeOnRealJvms() {
    Scenario.load("waiting.conf").runOnJvms();
  }

  /** {@code -Dshop.slowest=PT5M} adds calls that outlast their timeouts and their nodes. */
  @Test
  @Tag("cluster")
  void ledgerIsCleanAfterABurstAndARollingRestart() throws IOException {
    try (var provider =
        new SlowProvider(Duration.parse(System.getProperty("shop.slowest", "PT10S")))) {
      Scenario.load("wholesale.conf")
          .withSettings("shop.provider-url = \"%s\"".formatted(provider.url()))
          .runOnJvms();
    }
  }
}
