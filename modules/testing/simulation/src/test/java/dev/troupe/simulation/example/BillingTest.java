package dev.troupe.simulation.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BillingTest {

  @AfterEach
  void forget() {
    Billing.settings = Billing.ITS_OWN;
    System.clearProperty("troupe.seed");
  }

  @Test
  void theExampleFindsASecondSingleton() throws IOException {
    var found = Examples.run(Billing.class, "noInvoiceIsSentTwice").orElseThrow();
    assertThat(found).hasMessageContaining("invariant 'no invoice is sent twice' is broken");
    Examples.isToldByTheManual(found);
  }

  @Test
  void quorumFixesTheFailingSeed() {
    Billing.settings = Billing.ITS_OWN + Billing.QUORUM;
    System.setProperty("troupe.seed", "1");
    assertThat(Examples.run(Billing.class, "noInvoiceIsSentTwice")).isEmpty();
  }
}
