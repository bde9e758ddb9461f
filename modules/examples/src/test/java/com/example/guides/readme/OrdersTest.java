package com.example.guides.readme;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.guides.FakeCards;
import com.example.guides.Parcels;
import com.example.shop.Order;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Sagas;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class OrdersTest {

  @Test
  void rejectedShipmentIsRefunded(TroupeTestKit troupe) {
    var cards = new FakeCards();
    Parcels parcels =
        (key, order) -> {
          throw new RejectedException("too heavy");
        };
    Sagas<Order> orders = Orders.register(troupe.system(), cards, parcels);

    troupe.await(orders.start("o1", new Order("o1", "ada", "anvil", 9)));

    troupe.awaitStatus(orders, "o1", SagaStatus.COMPENSATED);
    assertThat(cards.effects()).containsExactly("charge 900", "refund payment-1");
  }
}
