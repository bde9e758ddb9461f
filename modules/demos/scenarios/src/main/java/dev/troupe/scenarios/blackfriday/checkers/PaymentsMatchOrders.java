package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import java.util.List;

/**
 * Checks each order against the providers' ledger. It was paid once, at the price of its cart, and
 * then either shipped or refunded. A cart without an order has no entry.
 */
public final class PaymentsMatchOrders {
  public static final String NAME = "payments-match-orders";

  private static final List<String> SHIPPED = List.of("reserved", "charged", "shipped");
  private static final List<String> REFUNDED =
      List.of("reserved", "charged", "refunded", "released");

  private PaymentsMatchOrders() {}

  public static CheckResult check(List<AuditedCart> carts) {
    var findings = new Findings(NAME);
    for (AuditedCart cart : carts) {
      long price = cart.added().values().stream().mapToLong(Long::longValue).sum();
      if (!agreesWithLedger(cart)) {
        findings.add(
            "the order of %s has the state '%s', and the ledger has %s",
            cart.name(), cart.state(), cart.effects());
      } else if (cart.amounts().stream().anyMatch(cents -> cents != price)) {
        findings.add(
            "the cart of %s costs %d cents, but the ledger has %s",
            cart.name(), price, cart.amounts());
      }
    }
    long shipped = carts.stream().filter(it -> it.effects().equals(SHIPPED)).count();
    long refunded = carts.stream().filter(it -> it.effects().equals(REFUNDED)).count();
    return findings.elseHolds(
        shipped + refunded, "%d orders paid once and shipped, %d refunded", shipped, refunded);
  }

  private static boolean agreesWithLedger(AuditedCart cart) {
    return switch (cart.state()) {
      case "completed" -> cart.effects().equals(SHIPPED);
      case "compensated" -> cart.effects().equals(REFUNDED);
      case "none" -> !cart.isOrdered() && cart.effects().isEmpty();
      default -> false;
    };
  }
}
