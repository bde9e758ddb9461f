package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MissingFilesTest {

  private static final String STATE = "x".repeat(5000);
  private static final int STATES = 10;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void missingTableFilesAreCopiedFromAPeer(boolean isNodeDown) throws IOException {
    var builder = SimulatedJournal.builder(1, 0, node -> {});
    try (var sim = builder.config("troupe.cluster-journal.scrub-interval = 2s").start()) {
      var journal = new SimulatedJournal(sim);
      journal.awaitHealth(1, Duration.ofMinutes(1));
      for (int i = 0; i < STATES; i++) {
        String id = "id-" + i;
        journal.await("app", on -> SwarmStates.store(on).upsertObject(id, 1, STATE, ""));
      }
      sim.runFor(Duration.ofSeconds(10));
      SimulatedNode repaired = journal.follower();
      assertThat(SimulatedJournal.files(repaired, 0).keySet())
          .anyMatch(it -> it.endsWith(".table"));

      if (isNodeDown) {
        repaired.kill();
      }
      SimulatedJournal.deleteTables(repaired);
      if (isNodeDown) {
        repaired.restart();
      }
      sim.runFor(Duration.ofSeconds(20));

      // Now the repaired node has the only copy.
      var others = Stream.of("n1", "n2", "n3").map(sim::node).filter(it -> it != repaired).toList();
      for (SimulatedNode node : others) {
        node.kill();
        SimulatedJournal.deleteTables(node);
      }
      others.forEach(SimulatedNode::restart);
      journal.awaitHealth(1, Duration.ofMinutes(1));
      for (int i = 0; i < STATES; i++) {
        String id = "id-" + i;
        assertThat(journal.await("app", on -> SwarmStates.store(on).getObject(id)).value())
            .contains(STATE);
      }
    }
  }
}
