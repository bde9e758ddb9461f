package com.example.guides.testkits;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.guides.FakeCards;
import com.example.guides.Parcels;
import com.example.shop.Order;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class CheckoutTest {
  private final FakeCards cards = new FakeCards();
  private final List<String> shipped = new CopyOnWriteArrayList<>();
  private final Parcels parcels = (key, order) -> shipped.add(order.id());

  private Sagas<Order> checkout(TroupeTestKit troupe) {
    var flow = new SagaFlow<>("order", 1, Order.class);
    flow.step("charge", String.class, it -> cards.charge(it.idempotencyKey(), it.data().cents()))
        .reversedBy((it, payment) -> cards.refund(it.idempotencyKey(), payment));
    flow.sleep("hold", Duration.ofDays(2));
    flow.step("ship", it -> parcels.ship(it.idempotencyKey(), it.data())).asPivot();
    return Transactions.get(troupe.system()).sagas(flow);
  }

  @Test
  void orderShipsAfterTwoDays(TroupeTestKit troupe) {
    Sagas<Order> orders = checkout(troupe);
    troupe.await(orders.start("o1", new Order("o1", "ada", "lamp", 3)));

    troupe.skip(Duration.ofDays(1));
    assertThat(cards.effects()).containsExactly("charge 300");
    assertThat(shipped).isEmpty();

    troupe.skip(Duration.ofDays(1));
    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    assertThat(shipped).containsExactly("o1");
  }

  @Test
  void orderSurvivesARestart(TroupeTestKit troupe) {
    troupe.await(checkout(troupe).start("o1", new Order("o1", "ada", "lamp", 3)));
    troupe.skip(Duration.ofDays(1));

    troupe.restart();
    Sagas<Order> orders = checkout(troupe);
    troupe.skip(Duration.ofDays(1));

    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    assertThat(shipped).containsExactly("o1");
  }
}
