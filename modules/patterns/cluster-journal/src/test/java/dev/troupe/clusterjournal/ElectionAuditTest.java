package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.explain.ElectionAudit;
import java.time.Duration;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows the old copy of a volume that no reachable member can recognize. */
@Tag("slow")
class ElectionAuditTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAnOldCopyOfADiskElectsALeaderWithoutCommittedEntries(boolean restoresCopy) {
    var audit = new ElectionAudit();
    try (var sim =
        SimulatedJournal.builder(1, 0, node -> {})
            .config(ElectionAudit.SETTINGS)
            .onEvent(audit::record)
            .start()) {
      var journal = new SimulatedJournal(sim);
      journal.awaitHealth(1, Duration.ofMinutes(1));
      SimulatedNode leader = journal.leader();
      SimulatedNode lagging = journal.follower();
      SimulatedNode third =
          sim.nodes().stream()
              .filter(it -> it != leader && it != lagging && it != sim.node("app"))
              .findFirst()
              .orElseThrow();
      var copy = third.disk().backup();
      var cut = journal.isolate(lagging);
      journal.await("app", on -> SwarmStates.store(on).upsertObject("id", 1, "value", ""));

      leader.kill();
      third.kill();
      if (restoresCopy) {
        third.disk().restore(copy);
      }
      third.restart();
      cut.heal();
      sim.node("app").call("down", on -> down(on, leader));
      sim.runFor(Duration.ofSeconds(15));

      var stored = journal.await("app", on -> SwarmStates.store(on).getObject("id"));
      assertThat(stored.value().isPresent()).isEqualTo(!restoresCopy);
      assertThat(audit.foundUnavoidableUnsafeElection()).isEqualTo(restoresCopy);
    }
  }

  /** Pekko admits no restarted node while another one is unreachable. */
  private static void down(ActorSystem<?> system, SimulatedNode node) {
    var address = new Address("pekko", "simulation", "node-" + node.id(), 25520);
    Cluster.get(system).manager().tell(new Down(address));
  }
}
