package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Orders that wait for 30 days, in the heap and in rows, while all clocks jump. */
@Tag("slow")
@Tag("sweep")
class SagaCalendarTest {
  private static void jump(Shop shop, Duration by) {
    shop.sim.nodes().forEach(it -> it.clocks().jump(by));
    shop.sim.runFor(ofMinutes(3));
  }

  @Test
  void jumpForwardEndsWaitsButExpiresNoFinishedSaga() {
    try (var shop = new Shop(1, 3, Shop.SMALL_HEAP + "troupe.saga.max-finished = 2")) {
      shop.place(0, 60);
      shop.approve(0, 30);
      jump(shop, ofDays(31));
      assertThat(shop.statuses(30, 60)).hasSize(30).containsOnly(COMPENSATED);
      assertThat(shop.statuses(0, 30)).hasSize(30).containsOnly(COMPLETED);
    }
  }

  @Test
  void jumpBackProlongsWaits() {
    try (var shop = new Shop(1, 3, Shop.SMALL_HEAP)) {
      shop.place(0, 30);
      jump(shop, ofDays(30).minusMinutes(7));
      jump(shop, ofDays(-1));
      shop.sim.runFor(ofMinutes(2));
      assertThat(shop.statuses(0, 30)).hasSize(30).containsOnly(RUNNING);
      jump(shop, ofDays(1));
      assertThat(shop.statuses(0, 30)).hasSize(30).containsOnly(COMPENSATED);
    }
  }
}
