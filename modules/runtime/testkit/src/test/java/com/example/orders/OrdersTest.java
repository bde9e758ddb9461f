package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.orders.Orders.Order;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.saga.SagaStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a saga with the JUnit extension. */
@ExtendWith(TroupeExtension.class)
class OrdersTest {

  @Test
  void refusedShipmentIsRefunded(TroupeTestKit troupe) {
    var cards = new FakeCards();
    var orders = Orders.sagas(troupe.system(), cards, OrdersTest::refuse);
    troupe.await(orders.start("o1", new Order(900, "Atlantis")));
    troupe.awaitStatus(orders, "o1", SagaStatus.COMPENSATED);
    assertThat(cards.calls).containsExactly("charge 900", "refund 900");
  }

  private static void refuse(String key, String address) {
    throw RejectedException.conclusive("parcel " + key + " cannot be shipped to " + address);
  }

  private static final class FakeCards implements Orders.Cards {
    final List<String> calls = new CopyOnWriteArrayList<>();

    @Override
    public void charge(String key, long cents) {
      calls.add("charge " + cents);
    }

    @Override
    public void refund(String key, long cents) {
      calls.add("refund " + cents);
    }
  }
}
