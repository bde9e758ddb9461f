package dev.troupe.node.orders;

/** The names of an order's entries in the saga data. */
final class OrderFacts {
  static final String ITEM = "item";
  static final String COUNT = "count";
  static final String CARD = "card";
  static final String CENTS = "cents";
  static final String ADDRESS = "address";

  private OrderFacts() {}
}
