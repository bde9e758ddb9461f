package com.example.guides.firstsaga;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.shop.Order;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.saga.SagaStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class CheckoutTest {

  @Test
  void rejectedShipmentIsRefunded(TroupeTestKit troupe) {
    var calls = new CopyOnWriteArrayList<String>(); // steps run on other threads
    var orders = Checkout.register(troupe.system(), new Main.PrintedCards(calls::add), Main::ship);

    troupe.await(orders.start("o2", new Order("o2", "ada", "piano", 3)));

    troupe.awaitStatus(orders, "o2", SagaStatus.COMPENSATED);
    assertEquals(List.of("charge 300 cents", "refund payment-1"), calls);
  }
}
