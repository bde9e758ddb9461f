package com.example.market;

import com.example.shop.Baskets.Basket;
import com.example.shop.Order;
import com.example.shop.Subscriptions.Subscription;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A request to {@link ShopFlows}. Its id decides what the customer and the card do.
 *
 * @param version the one that the caller's release starts
 */
record Purchase(long id, int version, LocalDate day) {
  static final List<String> ITEMS = List.of("anvil", "rope", "tent");

  String key() {
    return "p" + id;
  }

  boolean isBasket() {
    return id % 2 == 0;
  }

  /** The basket's confirmation or the subscription's cancellation comes with the start. */
  boolean signalsFirst() {
    return id % 3 == 0;
  }

  boolean confirmsLater() {
    return isBasket() && id % 3 == 1;
  }

  /** Returns whether the card is declined for this payment, counted from 0. */
  boolean isDeclined(long payment) {
    return id % 7 == payment + 1;
  }

  Basket basket() {
    var lines =
        IntStream.range(0, (int) (id % 5))
            .mapToObj(it -> new Order(key(), "ada", ITEMS.get(it % ITEMS.size()), it + 1));
    return new Basket(key(), lines.toList());
  }

  Subscription subscription() {
    return new Subscription(key(), 900, day);
  }
}
