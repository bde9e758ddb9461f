package dev.troupe.demos.shop;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.demos.ClientName;
import dev.troupe.management.api.BadRequest;
import dev.troupe.node.orders.Catalog;
import dev.troupe.node.orders.Order;

/**
 * The body of {@code POST /orders}.
 *
 * @param client the client's name: at most 64 letters, digits, {@code -}, {@code _} and {@code .}
 * @param sequence 1, 2, 3, ... for each new order of that client; a retry reuses its number
 * @param item an item of the catalog
 * @param count the quantity, from 1 to 1000
 * @param card the card to charge; at most 64 characters
 * @param address the shipping address; at most 256 characters
 */
public record OrderRequest(
    String client, long sequence, String item, long count, String card, String address) {

  private static final int MAX_PIECES = 1000;

  /**
   * @throws BadRequest naming the invalid field
   */
  RequestKey id() {
    ClientName.checkNew(client);
    return id(client, sequence);
  }

  /**
   * @throws BadRequest naming the invalid part
   */
  static RequestKey id(String client, long sequence) {
    ClientName.check(client);
    if (sequence < 1) {
      throw new BadRequest("sequence: starts at 1, not " + sequence);
    }
    return new RequestKey(client, sequence);
  }

  /**
   * Uses the current price, so a retry after a price change counts as a different order.
   *
   * @throws BadRequest naming the invalid field
   */
  Order order(Catalog catalog) {
    var sold = item == null ? null : catalog.items().get(item);
    if (sold == null) {
      throw new BadRequest(
          "item: %s is not sold, but %s".formatted(item, catalog.items().keySet()));
    }
    if (count < 1 || count > MAX_PIECES) {
      throw new BadRequest("count: from 1 to %d, not %d".formatted(MAX_PIECES, count));
    }
    return new Order(
        item, count, text("card", card, 64), sold.cents() * count, text("address", address, 256));
  }

  private static String text(String name, String value, int max) {
    if (value == null || value.isBlank() || value.length() > max) {
      throw new BadRequest("%s: use 1 to %d characters".formatted(name, max));
    }
    return value;
  }
}
