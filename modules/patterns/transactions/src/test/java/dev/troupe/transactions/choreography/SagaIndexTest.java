package dev.troupe.transactions.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.choreography.SagaView.Finished;
import dev.troupe.transactions.choreography.SagaView.Heard;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.SagaStatus;
import org.junit.jupiter.api.Test;

class SagaIndexTest {

  private static final Choreography ORDER =
      Choreography.named("order", "placed")
          .when("placed")
          .then("stock", "reserve", Known::facts, "reserved", "sold-out");

  /** The first saga had been evicted; a restart with a higher limit still retains it. */
  @Test
  void replayReplacesAFinishedSagaWhoseIdWasReused() {
    var id = RequestKey.of("order");
    var placed = new Heard(DomainEvent.in(ORDER, id, "placed", Facts.NONE, "", 1), 1, "epoch");
    var reserved = new Heard(DomainEvent.in(ORDER, id, "reserved", Facts.NONE, "", 2), 1, "epoch");

    var sagas =
        new SagaIndex(Versions.of(ORDER), 10)
            .apply(placed)
            .apply(reserved)
            .apply(new Finished(id, SagaStatus.COMPLETED, ""))
            .apply(placed);

    assertThat(sagas.findUnfinished(id).map(sagas::status)).contains(SagaStatus.RUNNING);
  }
}
