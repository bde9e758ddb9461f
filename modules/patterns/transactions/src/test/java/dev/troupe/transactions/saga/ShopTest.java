package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.saga.Participant.Perform;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Complete orders on simulated nodes, with at most one crash. */
@Tag("slow")
class ShopTest {

  private static final Duration SOON = Duration.ofMinutes(1);

  @Test
  void everyScriptedOrderHasItsExpectedOutcome() {
    for (Script script : Script.all()) {
      try (var shop = new Shop(1, 1, script.faults(), event -> {})) {
        shop.order(1);
        shop.settle(SOON);
        shop.check(false);
        assertThat(shop.standing(1).status()).as(script.name()).isEqualTo(script.end());
      }
    }
  }

  @Test
  void deadlineDuringAnOutageCompensatesTheSaga() {
    var silent = Script.all().stream().filter(s -> s.silent().contains("charge")).findFirst();
    try (var shop = new Shop(1, 1, silent.orElseThrow().faults(), event -> {})) {
      shop.order(1);
      shop.sim.runUntil(SOON, () -> shop.sim.timesReached("step-done") == 2);
      shop.sim.node("sagas").crash();
      shop.sim.runFor(Shop.ORDER.deadline().orElseThrow());
      shop.sim.node("sagas").restart();
      shop.settle(SOON);
      shop.check(false);
      assertThat(shop.standing(1).status()).isEqualTo(SagaStatus.COMPENSATED);
      assertThat(shop.standing(1).pastDeadline()).isTrue();
      assertThat(shop.standing(1).note()).contains("deadline");
    }
  }

  @Test
  void parkedSagaFinishesWhenResumedAfterARepair() {
    var closed = new boolean[] {true};
    var faults =
        new Service.Faults() {
          @Override
          protected boolean refuses(Perform perform) {
            return closed[0] && perform.what().equals("book");
          }
        };
    try (var shop = new Shop(1, 1, faults, event -> {})) {
      shop.order(1);
      shop.settle(SOON);
      assertThat(shop.standing(1).status()).isEqualTo(SagaStatus.PARKED);
      closed[0] = false;
      shop.sim.node("web").tell(Customer.Operator.RESUME);
      shop.sim.runFor(Duration.ofSeconds(1));
      shop.settle(SOON);
      shop.check(true);
      assertThat(shop.standing(1).status()).isEqualTo(SagaStatus.COMPLETED);
    }
  }

  @Test
  void pageCoversAllShards() {
    try (var shop = new Shop(1, 3, new Service.Faults(), event -> {})) {
      for (int i = 1; i <= 8; i++) {
        shop.order(i);
      }
      shop.settle(SOON);
      shop.sim.node("web").tell(Customer.Operator.LIST);
      shop.sim.runUntil(SOON, () -> shop.observed.page != null);
      assertThat(shop.observed.page.sagas())
          .extracting(Saga.Summary::id)
          .containsExactly(
              ShardDriver.id(1),
              ShardDriver.id(2),
              ShardDriver.id(3),
              ShardDriver.id(4),
              ShardDriver.id(5));
      assertThat(shop.observed.page.more()).isTrue();
      assertThat(shop.observed.page.counts()).containsEntry(SagaStatus.COMPLETED, 8L).hasSize(1);
    }
  }

  @Test
  void largestDataReachesEveryParticipant() {
    try (var shop = new Shop(1, 1, new Service.Faults() {}, event -> {})) {
      shop.observed.data = Facts.of("item", "x".repeat(Facts.MOST_BYTES - 4));
      shop.order(1);
      shop.settle(SOON);
      shop.check(false);
      assertThat(shop.standing(1).status()).isEqualTo(SagaStatus.COMPLETED);
    }
  }
}
