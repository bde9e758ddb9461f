package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import java.util.List;

/**
 * Checks that in the end each replica has every acknowledged item. Customers do not return to their
 * carts, so only hints can bring a replica the writes that it missed.
 */
public final class EveryReplicaHasTheCart {
  public static final String NAME = "every-replica-has-the-cart";

  /** The default replication factor. */
  private static final long REPLICAS = 3;

  private EveryReplicaHasTheCart() {}

  public static CheckResult check(List<AuditedCart> all) {
    var findings = new Findings(NAME);
    var carts = all.stream().filter(it -> !it.added().isEmpty()).toList();
    for (AuditedCart cart : carts) {
      for (AuditedCart.Replica replica : cart.replicas()) {
        if (!replica.items().containsAll(cart.added().keySet())) {
          findings.add(
              "%s added %s, but %s has %s",
              cart.name(), cart.added().keySet(), replica.node(), replica.items());
        }
      }
    }
    long copies =
        carts.stream()
            .mapToLong(
                it -> it.replicas().stream().map(AuditedCart.Replica::node).distinct().count())
            .sum();
    return findings
        .skip(REPLICAS * carts.size() - copies, "replicas whose read another one answered")
        .ifBroken("%d replicas of a cart lack an acknowledged item", findings.count())
        .elseHolds(
            copies, "%d replicas of %d carts, each with all its items", copies, carts.size());
  }
}
