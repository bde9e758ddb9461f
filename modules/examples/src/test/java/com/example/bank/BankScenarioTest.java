package com.example.bank;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.launcher.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BankScenarioTest {
  private final Scenario scenario = Scenario.load("bank.conf");

  @Test
  void noDepositIsLostInTheSimulation() {
    scenario.simulate(10);
  }

  @Test
  @Tag("cluster")
  void noDepositIsLostOnRealJvms() {
    scenario.runOnJvms();
  }

  @Test
  void simulationFindsTheEarlyReply() {
    assertThatThrownBy(() -> scenario.withSettings("bank.reply-early = on").simulate(10))
        .hasMessageContainingAll("no-deposit-lost", "was confirmed, but is missing");
  }

  @Test
  @Tag("cluster")
  void realJvmsFindTheEarlyReply() {
    assertThatThrownBy(scenario.withSettings("bank.reply-early = on")::runOnJvms)
        .hasMessageContainingAll("no-deposit-lost", "was confirmed, but is missing");
  }
}
