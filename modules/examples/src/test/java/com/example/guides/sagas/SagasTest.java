package com.example.guides.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.guides.FakeCards;
import com.example.guides.Parcels;
import com.example.shop.Cards;
import com.example.shop.Order;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class SagasTest {

  private final FakeCards cards = new FakeCards();
  private final Parcels parcels =
      (key, order) -> {
        if (order.item().equals("piano")) {
          throw new RejectedException("a piano is too heavy");
        }
      };

  @Test
  void largeOrderShipsOnlyIfApprovedInTime(TroupeTestKit troupe) {
    var cards = new FakeCards();
    var orders = Transactions.get(troupe.system()).sagas(Approvals.flow(cards, (key, it) -> {}));

    troupe.await(orders.start("o1", new Order("o1", "ada", "anvil", 25)));
    troupe.await(orders.signal("o1", Approvals.APPROVAL, true));
    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);

    troupe.await(orders.start("o2", new Order("o2", "ada", "anvil", 40)));
    troupe.skip(Duration.ofDays(31)); // nobody approves
    troupe.awaitStatus(orders, "o2", SagaStatus.COMPENSATED);
    assertThat(cards.effects()).containsExactly("charge 2500", "charge 4000", "refund payment-2");

    assertThat(troupe.await(orders.signal("o2", Approvals.APPROVAL, true)))
        .isEqualTo(Signal.Delivery.IGNORED);
  }

  @Test
  void smallOrderNeedsNoApprovalAndDeniedOrderIsRefunded(TroupeTestKit troupe) {
    var orders = Transactions.get(troupe.system()).sagas(Approvals.flow(cards, parcels));

    troupe.await(orders.start("o1", new Order("o1", "ada", "anvil", 3)));
    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    troupe.await(orders.start("o2", new Order("o2", "ada", "anvil", 25)));
    troupe.await(orders.signal("o2", Approvals.APPROVAL, false));
    troupe.awaitStatus(orders, "o2", SagaStatus.COMPENSATED);

    assertThat(cards.effects()).containsExactly("charge 300", "charge 2500", "refund payment-2");
  }

  @Test
  void signaledPaymentIsRefundedAndAnotherIsIgnored(TroupeTestKit troupe) {
    var orders = Transactions.get(troupe.system()).sagas(Flows.prepaid(cards, parcels));
    troupe.await(orders.start("o1", new Order("o1", "ada", "piano", 1)));

    assertThat(troupe.await(orders.signal("o1", Flows.PAID, "pay-17", "pay-17")))
        .isEqualTo(Signal.Delivery.ACCEPTED);
    troupe.awaitStatus(orders, "o1", SagaStatus.COMPENSATED);

    assertThat(troupe.await(orders.signal("o1", Flows.PAID, "pay-17", "pay-17")))
        .isEqualTo(Signal.Delivery.ACCEPTED);
    assertThat(troupe.await(orders.signal("o1", Flows.PAID, "pay-18", "pay-18")))
        .isEqualTo(Signal.Delivery.IGNORED);
    assertThat(cards.effects()).containsExactly("refund pay-17");
  }

  @Test
  void parallelStepsBothRun(TroupeTestKit troupe) {
    var mails = new CopyOnWriteArrayList<String>();
    var flow = Flows.announced(parcels, (id, text) -> mails.add(text));
    var orders = Transactions.get(troupe.system()).sagas(flow);

    troupe.await(orders.start("o1", new Order("o1", "ada", "anvil", 3)));

    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    assertThat(mails).containsExactlyInAnyOrder("Thank you", "It is on its way");
  }

  @Test
  void declinedLineRefundsTheEarlierLinesInReverseOrder(TroupeTestKit troupe) {
    var declining =
        new Cards() {
          @Override
          public String charge(String key, long cents) {
            if (cents > 200) {
              throw RejectedException.conclusive("declined");
            }
            return cards.charge(key, cents);
          }

          @Override
          public void refund(String key, String payment) {
            cards.refund(key, payment);
          }
        };
    var baskets = Transactions.get(troupe.system()).sagas(Flows.basket(declining));
    var lines =
        List.of(
            new Order("b1-1", "ada", "rope", 1),
            new Order("b1-2", "ada", "nail", 2),
            new Order("b1-3", "ada", "anvil", 3));

    troupe.await(baskets.start("b1", new Flows.Basket(lines)));

    troupe.awaitStatus(baskets, "b1", SagaStatus.COMPENSATED);
    assertThat(cards.effects())
        .containsExactly("charge 100", "charge 200", "refund payment-2", "refund payment-1");
  }

  @Test
  void subscriptionChargesEveryRoundUntilCanceled(TroupeTestKit troupe) {
    var subscriptions = Transactions.get(troupe.system()).sagas(Flows.subscription(cards));
    troupe.await(subscriptions.start("s1", new Order("s1", "ada", "coffee", 9)));

    troupe.skip(Duration.ofDays(70));
    troupe.await(subscriptions.signal("s1", Flows.CANCELED, true));

    troupe.awaitStatus(subscriptions, "s1", SagaStatus.COMPLETED);
    assertThat(cards.effects()).containsExactly("charge 900", "charge 900");
  }

  @Test
  void participantKeepsOnlyTheReservationsOfShippedOrders(TroupeTestKit troupe) {
    var stock = Flows.stock(troupe.system());
    var orders = Transactions.get(troupe.system()).sagas(Flows.stocked(parcels));

    troupe.await(orders.start("o1", new Order("o1", "ada", "anvil", 3)));
    troupe.await(orders.start("o2", new Order("o2", "ada", "piano", 1)));

    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    troupe.awaitStatus(orders, "o2", SagaStatus.COMPENSATED);
    assertThat(troupe.await(stock.state("anvil"))).isEqualTo(97);
    assertThat(troupe.await(stock.state("piano"))).isEqualTo(100);
  }
}
