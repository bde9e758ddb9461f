package dev.troupe.scenarios.blackfriday.checkers;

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

  public static String check(List<AuditedCart> carts, Cases cases) {
    for (AuditedCart cart : carts) {
      if (cart.state().equals("none") && !cart.isOrdered() && cart.effects().isEmpty()) {
        continue;
      }
      long price = cart.added().values().stream().mapToLong(Long::longValue).sum();
      cases.check(
          agreesWithLedger(cart),
          "the order of %s has the state '%s', and the ledger has %s",
          cart.name(),
          cart.state(),
          cart.effects());
      cases.check(
          cart.amounts().stream().allMatch(cents -> cents == price),
          "the cart of %s costs %d cents, but the ledger has %s",
          cart.name(),
          price,
          cart.amounts());
    }
    long shipped = carts.stream().filter(it -> it.effects().equals(SHIPPED)).count();
    long refunded = carts.stream().filter(it -> it.effects().equals(REFUNDED)).count();
    return cases.summary(
        "%d orders paid once and shipped, %d refunded".formatted(shipped, refunded));
  }

  private static boolean agreesWithLedger(AuditedCart cart) {
    return switch (cart.state()) {
      case "completed" -> cart.effects().equals(SHIPPED);
      case "compensated" -> cart.effects().equals(REFUNDED);
      default -> false;
    };
  }
}
