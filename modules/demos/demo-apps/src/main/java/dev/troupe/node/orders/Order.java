package dev.troupe.node.orders;

import dev.troupe.transactions.saga.Facts;

/**
 * A client's order.
 *
 * @param count the number of pieces
 * @param cents the total price
 */
public record Order(String item, long count, String card, long cents, String address) {

  /** Returns the order as saga data. */
  public Facts facts() {
    return Facts.of(OrderFacts.ITEM, item)
        .with(OrderFacts.COUNT, count)
        .with(OrderFacts.CARD, card)
        .with(OrderFacts.CENTS, cents)
        .with(OrderFacts.ADDRESS, address);
  }
}
