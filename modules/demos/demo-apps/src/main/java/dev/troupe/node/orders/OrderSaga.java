package dev.troupe.node.orders;

import dev.troupe.transactions.choreography.Choreography;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;

/** The saga of an order. To change it, add a new version and keep the old one. */
public final class OrderSaga {

  /** The definition's name. */
  public static final String NAME = "order";

  private OrderSaga() {}

  /** Returns all versions. */
  public static Definitions definitions(OrdersSettings settings) {
    return Definitions.of(version1(settings));
  }

  /**
   * The charge and the booking run in parallel, because most addresses are valid and the customer
   * should not wait for both in sequence. If one is refused, the other is compensated.
   */
  public static SagaDefinition version1(OrdersSettings settings) {
    var retry = settings.retry();
    var timeout = settings.timeout();
    return SagaDefinition.named(NAME, 1)
        .deadline(settings.deadline())
        .step(
            Step.of("reserve", Stock.NAME, Stock.RESERVE, OrderSaga::pieces)
                .retried(retry, timeout)
                .undoneBy(Stock.RELEASE, OrderSaga::pieces, retry, timeout))
        .together(
            Step.of("charge", Payments.NAME, Payments.CHARGE, OrderSaga::money)
                .retried(retry, timeout)
                .undoneBy(Payments.REFUND, OrderSaga::money, retry, timeout),
            Step.of("book", Shipping.NAME, Shipping.BOOK, OrderSaga::parcel)
                .retried(retry, timeout)
                .undoneBy(Shipping.CANCEL, OrderSaga::parcel, retry, timeout))
        .pivot(
            Step.of("ship", Shipping.NAME, Shipping.SHIP, OrderSaga::parcel)
                .retried(retry, timeout))
        .build();
  }

  /** The same saga as a choreography. */
  public static final Choreography CHOREOGRAPHY =
      Choreography.named(NAME, "placed")
          .when("placed")
          .then(Stock.NAME, Stock.RESERVE, OrderSaga::pieces, "reserved", "sold-out")
          .when("reserved")
          .then(Payments.NAME, Payments.CHARGE, OrderSaga::money, "charged", "declined")
          .when("reserved")
          .then(Shipping.NAME, Shipping.BOOK, OrderSaga::parcel, "booked", "unreachable")
          .when("charged", "booked")
          .then(Shipping.NAME, Shipping.SHIP, OrderSaga::parcel, "shipped", "not-shipped")
          .whenAny("declined", "unreachable", "not-shipped")
          .undo(Stock.RESERVE, Stock.RELEASE, "released")
          .whenAny("unreachable", "not-shipped")
          .undo(Payments.CHARGE, Payments.REFUND, "refunded")
          .whenAny("declined", "not-shipped")
          .undo(Shipping.BOOK, Shipping.CANCEL, "cancelled");

  /** Builds the request to the stock service. */
  private static Facts pieces(Known known) {
    return some(known, OrderFacts.ITEM, OrderFacts.COUNT);
  }

  /** Builds the request to the payments service. */
  private static Facts money(Known known) {
    return some(known, OrderFacts.CARD, OrderFacts.CENTS);
  }

  /** Builds the request to the shipping service. */
  private static Facts parcel(Known known) {
    return some(known, OrderFacts.ITEM, OrderFacts.COUNT, OrderFacts.ADDRESS);
  }

  /** A service gets only the data that it needs; shipping never sees the card. */
  private static Facts some(Known known, String... names) {
    Facts some = Facts.NONE;
    for (String name : names) {
      some = some.with(name, known.facts().text(name));
    }
    return some;
  }
}
