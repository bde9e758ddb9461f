package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Findings;
import dev.troupe.scenarios.sagas.checkers.Effect.Kind;
import dev.troupe.scenarios.sagas.checkers.ShopRead.Shelf;
import java.util.List;
import java.util.Optional;

/**
 * Checks that retried requests took effect once, and that every effect was requested.
 *
 * <ul>
 *   <li>No order is reserved, released, charged, refunded or shipped twice.
 *   <li>Every release has a reservation and every refund a charge, of the same amount.
 *   <li>Each effect belongs to an earlier order that was not rejected, with the ordered quantity.
 *   <li>For each item, the pieces left, reserved and shipped add up to the initial stock, and the
 *       stock was never negative.
 * </ul>
 */
public final class EachEffectOnce extends OrdersChecker {

  @Override
  Checked inspect(OrdersHistory seen, ShopRead read, Findings findings) {
    for (String order : read.effects().keySet()) {
      for (Kind kind : Kind.values()) {
        once(read.done(order, kind), findings);
      }
      takenBack(read, order, Kind.RESERVED, Kind.RELEASED, findings);
      takenBack(read, order, Kind.CHARGED, Kind.REFUNDED, findings);
      askedFor(seen, read, order, findings);
    }
    read.shelves().forEach(shelf -> conserved(read, shelf, findings));
    long effects = read.effects().values().stream().mapToLong(List::size).sum();
    return new Checked(
        effects, "%d effects on %d orders, each once".formatted(effects, read.effects().size()));
  }

  private static void once(List<Effect> same, Findings findings) {
    if (same.size() > 1) {
      Effect first = same.getFirst();
      findings.add("%s was %s %d times", first.order(), first.kind().label(), same.size());
    }
  }

  private static void takenBack(
      ShopRead read, String order, Kind done, Kind undone, Findings findings) {
    List<Effect> back = read.done(order, undone);
    if (back.isEmpty()) {
      return;
    }
    Effect first = back.getFirst();
    Optional<Effect> before = read.done(order, done).stream().findFirst();
    if (before.isEmpty()) {
      findings.add("%s was %s, but never %s", order, undone.label(), done.label());
    } else if (before.get().amount() != first.amount()
        || !before.get().item().equals(first.item())) {
      findings.add(
          "%s: %d %s, but %d %s",
          order, before.get().amount(), done.label(), first.amount(), undone.label());
    }
  }

  /** An order placed after the read completed cannot have caused an effect in it. */
  private static void askedFor(OrdersHistory seen, ShopRead read, String order, Findings findings) {
    List<Placement> before =
        seen.attempts().getOrDefault(order, List.of()).stream()
            .filter(p -> p.call().invocation().index() < read.endIndex())
            .toList();
    for (Effect effect : read.effects().get(order)) {
      if (before.stream().noneMatch(placement -> placement.explains(effect))) {
        findings.add(
            "%s: %d %s %s, although no such order could have been accepted",
            order, effect.amount(), effect.item(), effect.kind().label());
      }
    }
  }

  private static void conserved(ShopRead read, Shelf shelf, Findings findings) {
    long left = shelf.initial();
    long min = Math.min(left, shelf.left());
    for (Effect effect : read.inOrder()) {
      if (effect.item().equals(shelf.item())) {
        left += moved(effect);
        min = Math.min(min, left);
      }
    }
    if (min < 0) {
      findings.add("%s: %d left of %d at one time", shelf.item(), min, shelf.initial());
    } else if (left != shelf.left()) {
      findings.add(
          "%s: %d there were, %d are left, and %d are reserved or shipped",
          shelf.item(), shelf.initial(), shelf.left(), shelf.initial() - left);
    }
  }

  private static long moved(Effect effect) {
    return switch (effect.kind()) {
      case RESERVED -> -effect.amount();
      case RELEASED -> effect.amount();
      case CHARGED, REFUNDED, SHIPPED -> 0; // what is shipped was reserved before
    };
  }
}
