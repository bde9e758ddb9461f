package dev.troupe.cli.packetloss;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each check of the audit can fail. */
class AuditTest {

  /** An order of four items was completed, and one of eight was compensated. */
  private static List<String> problems(long stock, long revenue, String... receipts) {
    return new Audit(Map.of("c0", stock), Map.of("a", 400L, "b", revenue), Set.of(receipts))
        .problems(Map.of(new Order(2), true, new Order(3), false));
  }

  @Test
  void consistentShopPasses() {
    assertThat(problems(96, 400, "o2")).isEmpty();
  }

  @Test
  void lostOrderIsReported() {
    assertThat(problems(100, 0))
        .containsExactly(
            "o2 has no receipt",
            "the revenue on b is 0 cents instead of 400",
            "the stock of c0 is 100 instead of 96");
  }

  @Test
  void doubledOrderIsReported() {
    assertThat(problems(92, 800, "o2"))
        .containsExactly(
            "the revenue on b is 800 cents instead of 400", "the stock of c0 is 92 instead of 96");
  }

  @Test
  void effectsOfACompensatedOrderAreReported() {
    assertThat(problems(88, 400, "o2", "o3"))
        .containsExactly(
            "o3 was compensated, but has a receipt", "the stock of c0 is 88 instead of 96");
  }

  @Test
  void exceededCreditIsReported() {
    var audit = new Audit(Map.of("c0", 88L), Map.of("a", 1200L), Set.of("o2", "o3"));
    assertThat(audit.problems(Map.of(new Order(2), true, new Order(3), true)))
        .containsExactly("c0 has exceeded the credit limit");
  }
}
