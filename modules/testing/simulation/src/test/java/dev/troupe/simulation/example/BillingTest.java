package dev.troupe.simulation.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BillingTest {

  @AfterEach
  void forget() {
    Billing.settings = Billing.ITS_OWN;
    System.clearProperty("troupe.seed");
  }

  @Test
  void ownInvariantFindsASecondSingleton() throws IOException {
    var found = Examples.run(Billing.class, "noInvoiceIsSentTwice").orElseThrow();
    assertThat(found)
        .hasMessageContaining("invariant 'no invoice is sent twice' is broken")
        .hasMessageContaining("STILL RUNNING");
  }

  @Test
  void oneCallFindsTheSplitBrainAndNamesTheSetting() throws IOException {
    var found = Examples.run(Billing.class, "survivesProduction").orElseThrow();

    assertThat(found)
        .hasMessageContainingAll(
            "Faults (1 of", "forms a NEW cluster", "troupe.cluster.formation = on");
    Examples.isPrintedIn("../../docs/test/simulation.md", found);
  }

  @Test
  void namedSettingFixesTheSplitBrain() {
    Billing.settings = Billing.ITS_OWN + "troupe.cluster.formation = on, troupe.voters = [a, b, c]";

    assertThat(Examples.run(Billing.class, "survivesProduction")).isEmpty();
  }

  @Test
  void quorumFixesTheFailingSeed() {
    Billing.settings = Billing.ITS_OWN + Billing.QUORUM;
    System.setProperty("troupe.seed", "1");
    assertThat(Examples.run(Billing.class, "noInvoiceIsSentTwice")).isEmpty();
  }
}
