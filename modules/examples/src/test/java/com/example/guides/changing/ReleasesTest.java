package com.example.guides.changing;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.shop.Order;
import com.typesafe.config.ConfigFactory;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Restarts a node with another release of the application. */
class ReleasesTest {

  private static final String MIGRATIONS =
      """
      pekko.serialization.jackson.migrations {
        "com.example.guides.changing.Receipt" = "com.example.guides.changing.RenameAddress"
        "com.example.guides.changing.ReleasesTest$OldReceipt" =
          "com.example.guides.changing.RenameAddressBack"
      }
      """;

  /** {@link Receipt} as the previous release had it. */
  record OldReceipt(String order, String address) {}

  private final List<String> done = new CopyOnWriteArrayList<>();

  @Test
  void eachReleaseRunsTheJobsOfTheOther() {
    try (var troupe = TroupeTestKit.create(ConfigFactory.parseString(MIGRATIONS))) {
      troupe.await(
          queue(troupe, OldReceipt.class).enqueue(new OldReceipt("o1", "ada@example.com")));

      troupe.restart();
      var receipts = queue(troupe, Receipt.class);
      receipts.handle(job -> done.add(job.payload().email()));
      troupe.skip(Duration.ZERO);
      var later = receipts.withDelay(Duration.ofHours(1));
      troupe.await(later.enqueue(new Receipt("o2", "bob@example.com")));

      troupe.restart();
      queue(troupe, OldReceipt.class).handle(job -> done.add(job.payload().address()));
      troupe.skip(Duration.ofHours(2));
    }
    assertThat(done).containsExactly("ada@example.com", "bob@example.com");
  }

  private static <T> JobQueue<T> queue(TroupeTestKit troupe, Class<T> payload) {
    return CoordinationService.get(troupe.system()).jobQueue("receipts", payload);
  }

  @Test
  void sagaKeepsTheVersionWithWhichItStarted() {
    var v1 = flow(1, "ship");
    var v2 = flow(2, "wrap", "ship");
    try (var troupe = TroupeTestKit.create()) {
      var before = Transactions.get(troupe.system()).sagas(v1, v2.build());
      troupe.await(before.start("o1", new Order("o1", "ada", "anvil", 3)));

      troupe.restart();
      var system = troupe.system();
      var orders = Transactions.get(system).sagas(v2, v1.build());
      troupe.await(orders.start("o2", new Order("o2", "ada", "rope", 1)));
      troupe.skip(Duration.ofDays(2));

      troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
      troupe.awaitStatus(orders, "o2", SagaStatus.COMPLETED);
    }
    assertThat(done).containsExactlyInAnyOrder("ship o1", "wrap o2", "ship o2");
  }

  private SagaFlow<Order> flow(int version, String... steps) {
    var flow = new SagaFlow<>("order", version, Order.class);
    flow.sleep("pause", Duration.ofDays(1));
    for (String step : steps) {
      flow.step(step, it -> done.add(step + " " + it.data().id())).leavingNothing();
    }
    return flow;
  }
}
