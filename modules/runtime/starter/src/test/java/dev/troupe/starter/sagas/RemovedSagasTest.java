package dev.troupe.starter.sagas;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.ShardReader;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.typedsaga.SagaInventory.Row;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sagas are counted in the journal when a build without them is deployed. */
@Tag("slow")
@Tag("sweep")
class RemovedSagasTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "troupe.outbox.read-journal = simulated-database.read-journal",
        Shop.LEVEL + 3,
        "pekko.persistence { journal.plugin = simulated-database.journal, snapshot-store.plugin = simulated-database.snapshot-store }"
      })
  void runningWaitingStoredAndParkedSagasAreCounted(String settings) {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP + settings)) {
      shop.fill();
      shop.restartAfter(ofSeconds(1), "shop.closed = on");

      var rows = shop.await(it -> Transactions.get(it).inventory().report()).rows();
      assertThat(rows)
          .containsExactly(new Row("order", new ShardSurvey.Version(1, 202, 202, false)));
    }
  }

  @Test
  void countingFencesNoRunningShard() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP)) {
      shop.place(0, 100);

      var counts = shop.await(it -> ShardReader.of(new Placement(it)).orElseThrow().count("order"));
      assertThat(counts).isEqualTo(Map.of(1, 100L));
      shop.approve(0, 100);
      assertThat(shop.statuses(0, 100)).containsOnly(SagaStatus.COMPLETED);
      assertThat(shop.sim.log())
          .noneMatch(
              it -> it.contains("JournalFailureException") || it.contains("Failed to persist"));
    }
  }
}
