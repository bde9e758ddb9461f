package dev.troupe.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HiddenAssertionTest {

  @Test
  void assertionThatARetryGetsPastFailsTheTest() {
    var calls = new AtomicInteger();
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step(
            "charge",
            it -> {
              if (calls.incrementAndGet() == 1) {
                throw new IOException("the provider failed", new AssertionError("two at once"));
              }
            })
        .asPivot();
    try (var troupe = TroupeTestKit.create()) {
      var orders = Transactions.get(troupe.system()).sagas(flow);
      troupe.await(orders.start("o1", "data"));
      troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);

      assertThatThrownBy(troupe::close)
          .hasMessageContainingAll("An assertion failed", "two at once");
    }
  }
}
