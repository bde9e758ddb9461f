package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.SagaEnded;
import dev.troupe.transactions.saga.Saga.SagaStarted;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SagaTableTest {

  private final SagaTable table =
      new ShardDriver("max-finished = 1", Definitions.of()).state.table();

  private void start(RequestKey id) {
    table.apply(
        new SagaStarted(id, "order", 1, Facts.NONE, List.of("a"), Optional.empty(), Instant.EPOCH));
  }

  private void complete(RequestKey id) {
    start(id);
    table.apply(new SagaEnded(id, SagaStatus.COMPLETED, Instant.EPOCH));
  }

  /** The first saga had been evicted; a restart with a higher limit still retains it. */
  @Test
  void replayDoesNotEvictARunningSagaThatReusesTheIdOfAFinishedOne() {
    var reused = RequestKey.of("reused");
    complete(reused);
    start(reused);
    complete(RequestKey.of("other"));

    assertThat(table.live()).containsExactly(reused);
    assertThat(table.running()).isEqualTo(1);
  }
}
