package dev.troupe.scenarios.blackfriday.checkers;

import java.util.List;

/**
 * Checks that in the end each replica has every acknowledged item. Customers do not return to their
 * carts, and the audit repairs only after a restored disk, so only hints can bring a replica the
 * writes that it missed.
 */
public final class EveryReplicaHasTheCart {
  public static final String NAME = "every-replica-has-the-cart";

  /** The default replication factor. */
  private static final long REPLICAS = 3;

  private EveryReplicaHasTheCart() {}

  public static String check(List<AuditedCart> all, Cases cases) {
    var carts = all.stream().filter(it -> !it.added().isEmpty()).toList();
    for (AuditedCart cart : carts) {
      for (AuditedCart.Replica replica : cart.replicas()) {
        cases.check(
            replica.items().containsAll(cart.added().keySet()),
            "%s added %s, but %s has %s",
            cart.name(),
            cart.added().keySet(),
            replica.node(),
            replica.items());
      }
    }
    long copies =
        carts.stream()
            .mapToLong(
                it -> it.replicas().stream().map(AuditedCart.Replica::node).distinct().count())
            .sum();
    cases.skip(REPLICAS * carts.size() - copies, "replicas whose read another one answered");
    return cases.summary(
        "%d replicas of %d carts, each with all its items".formatted(copies, carts.size()));
  }
}
