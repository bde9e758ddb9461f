package dev.troupe.transactions.choreography;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.outbox.JournalDamage;
import dev.troupe.transactions.saga.Service;
import java.io.IOException;

/** A choreography's outbox has no status that could report a corrupt event. */
class ChoreographyCorruptionTest {

  @SimulationTest(seeds = 1)
  void outboxFailsAtACorruptEvent(long seed) throws IOException {
    try (var shop = new ChoreographedShop(seed, new Service.Faults(), sink -> sink, event -> {})) {
      shop.sim.runFor(ofSeconds(1));
      shop.order(1);

      JournalDamage.corruptNextEvent(shop.sim, shop.sim.node("sagas"));

      assertThatThrownBy(() -> shop.sim.runFor(ofSeconds(30)))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContaining("cannot skip a corrupt event");
    }
  }
}
