package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.saga.Step;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A provider whose charges take a second, and whose refunds time out after 30 s. */
class FailingRefundsTest extends OneNodeOfSagas {
  private int open;
  private int maxOpen;

  private void provider(String action) throws IOException, InterruptedException {
    maxOpen = Math.max(maxOpen, ++open);
    Thread.sleep(ofSeconds(action.equals("charge") ? 1 : 30));
    open--;
    if (action.equals("refund")) {
      throw new IOException("read timed out");
    }
  }

  private void startSoldOutOrders(int count, boolean isService) {
    if (isService) {
      SagaService<Integer> cards = SagaService.blocking((it, data) -> provider(it.action()));
      participants = it -> it.service("cards", Integer.class, cards);
      flow.step(Step.of("cards", "charge").undoneBy("refund"));
    } else {
      flow.step("charge", it -> provider("charge")).compensatedBy((it, none) -> provider("refund"));
    }
    flow.check("in stock", it -> it.data() >= count);
    flow.step("ship", it -> calls.add("shipped")).asPivot();
    start(count);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failingRefundsDoNotDelayCharges(boolean isService) {
    startSoldOutOrders(200, isService);
    sim.runFor(ofMinutes(10));

    for (int i = 200; i < 250; i++) {
      int number = i;
      call(sim, it -> sagas.start("" + number, number));
    }
    sim.runFor(ofSeconds(2));

    assertThat(calls).hasSize(50);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void chosenLimitCoversChargesAndRefundsTogether(boolean isService) {
    settings = "troupe.saga.concurrency = 2";

    startSoldOutOrders(10, isService);
    sim.runFor(ofSeconds(20));

    assertThat(maxOpen).isEqualTo(2);
  }
}
