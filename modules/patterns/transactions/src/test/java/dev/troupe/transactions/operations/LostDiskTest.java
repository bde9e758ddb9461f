package dev.troupe.transactions.operations;

import static dev.troupe.transactions.operations.Application.OWNER;
import static dev.troupe.transactions.saga.SagaStatus.ABANDONED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.transactions.saga.Saga;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node returns under its name with an empty disk, or with an older copy of it. */
class LostDiskTest {

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"orchestrator, orchestrator", "owner, owner", "owner, stock"})
  void newSagasNeitherReuseKeysNorAreTakenForDuplicates(String sagas, String victim) {
    try (var app = new Application("")) {
      app.start(sagas, "sunday", 2);
      SimulatedNode node = app.sim.node(victim);
      var backup = node.disk().backup();
      app.start(sagas, "monday", 40);
      node.kill();
      node.disk().restore(backup);
      app.restart(victim);
      app.start(sagas, "tuesday", 10);
      node.kill();
      node.disk().replace();
      app.restart(victim);
      app.start(sagas, "wednesday", 10);
      app.sim.runFor(Duration.ofSeconds(10));

      assertThat(app.sagasOf("charge")).hasSize(62);
      var requests = app.requests.stream().map(it -> List.of(it.key(), it.saga())).distinct();
      assertThat(requests.map(List::getFirst)).doesNotHaveDuplicates();
    }
  }

  @Test
  void choreographedSagaThatLostItsEventsCanBeAbandonedOnceItHasStalled() {
    try (var app = new Application("")) {
      app.ignored.add("charge");
      app.start(OWNER, "lost", 1);
      app.sim.node("payments").kill();
      app.sim.node("payments").disk().replace();
      app.restart("payments");
      assertThat(app.abandon(OWNER, "lost")).isInstanceOf(Saga.NotParked.class);
      app.sim.runFor(Duration.ofMinutes(15));
      assertThat(app.abandon(OWNER, "lost")).isInstanceOf(Saga.Accepted.class);
      app.restart(OWNER);
      assertThat(app.get(OWNER, "lost").status()).isEqualTo(ABANDONED);
      assertThat(app.get(OWNER, "lost").note()).isEqualTo("ann: fixed");
    }
  }
}
