package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a failed save, Pekko deletes every snapshot with that sequence number. */
@Tag("slow")
class FailedSnapshotTest {

  /** Saves a snapshot when it has recovered without one, and then one that cannot be serialized. */
  private static final class SavesTwice extends AbstractPersistentActor {
    private final String plugin;
    private final List<String> seen;

    SavesTwice(String plugin, List<String> seen) {
      this.plugin = plugin;
      this.seen = seen;
    }

    @Override
    public String persistenceId() {
      return "saves-twice";
    }

    @Override
    public String snapshotPluginId() {
      return plugin;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(SnapshotOffer.class, offer -> seen.add("recovered " + offer.snapshot()))
          .match(
              RecoveryCompleted.class,
              done -> lastSequenceNr() == 0,
              done -> persist("event", event -> saveSnapshot("first")))
          .matchAny(other -> {})
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(SaveSnapshotSuccess.class, saved -> saveSnapshot(new Object()))
          .match(SaveSnapshotFailure.class, failed -> seen.add("failed"))
          .build();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"troupe.cluster-snapshot-store", "troupe.snapshot-store"})
  void failedSaveKeepsTheEarlierSnapshotOfTheSameSequenceNumber(String plugin) {
    var seen = new ArrayList<String>();
    var props = Props.create(SavesTwice.class, () -> new SavesTwice(plugin, seen));
    try (var sim =
        SimulatedJournal.builder(1, 0, node -> {}).withoutCheck(Check.READ_BACK).start()) {
      new SimulatedJournal(sim).awaitHealth(1, Duration.ofMinutes(1));
      for (String name : List.of("first", "second")) {
        sim.node("n1")
            .call(
                name,
                on -> ((ExtendedActorSystem) Adapter.toClassic(on)).systemActorOf(props, name));
        sim.runFor(Duration.ofSeconds(2));
      }
    }
    assertThat(seen).containsExactly("failed", "recovered first");
  }
}
