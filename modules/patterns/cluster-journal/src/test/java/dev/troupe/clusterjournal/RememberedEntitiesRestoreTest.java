package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cluster Sharding uses the journal as soon as it starts, before any code could restore it. */
@Tag("slow")
@Tag("sweep")
class RememberedEntitiesRestoreTest {

  private static final EntityTypeKey<String> KEY = EntityTypeKey.create(String.class, "note");

  private static final String SETTINGS =
      """
      pekko.actor.provider = cluster
      pekko.cluster.min-nr-of-members = 3
      pekko.cluster.sharding { remember-entities = on, remember-entities-store = eventsourced }
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 1, backup.reserve = 0 }
      """;

  /** The state of each entity, once it has recovered or persisted. */
  private final Map<String, String> states = new TreeMap<>();

  private final class Note extends EventSourcedBehavior<String, String, String> {
    private final String id;

    Note(String id) {
      super(PersistenceId.of("note", id));
      this.id = id;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, text) -> Effect().persist(text).thenRun(next -> states.put(id, next));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> states.put(id, state))
          .build();
    }
  }

  private Behavior<Void> application() {
    return Behaviors.setup(
        context -> {
          ClusterSharding.get(context.getSystem())
              .init(Entity.of(KEY, entity -> new Note(entity.getEntityId())));
          return Behaviors.empty();
        });
  }

  private static void tell(ActorSystem<?> system, String id, String text) {
    ClusterSharding.get(system).entityRefFor(KEY, id).tell(text);
  }

  @Test
  void rememberedEntitiesStartByThemselvesAfterARestoreThatOutlastsTheirTimeouts(
      @TempDir Path folder) throws IOException {
    var builder = Simulation.seeded(1).nodes(3, node -> application()).config(SETTINGS);
    try (var sim = builder.start()) {
      var written = new TreeMap<>(Map.of("a", "one", "b", "two", "c", "three"));
      sim.runFor(Duration.ofSeconds(10));
      written.forEach((id, text) -> sim.node("n1").call("write", on -> tell(on, id, text)));
      sim.eventually(Duration.ofMinutes(1), "the entities write", () -> states.equals(written));
      Path backup = folder.resolve("backup");
      new SimulatedJournal(sim).await("n1", on -> JournalAdmin.get(on).backup(backup));

      Path file = folder.resolve("restore");
      sim.nodes().forEach(SimulatedNode::crash);
      states.clear();
      for (SimulatedNode node : sim.nodes()) {
        node.disk().replace();
        node.configure("troupe.cluster-journal.restore-from = \"%s\"".formatted(file));
        node.restart();
      }
      sim.runFor(Duration.ofSeconds(10));
      sim.node("n2").call("write", on -> tell(on, "d", "early"));
      sim.runFor(Duration.ofSeconds(30));
      assertThat(states).isEmpty();

      Files.copy(backup, file);
      sim.eventually(
          Duration.ofMinutes(2),
          "the remembered entities recover",
          () -> states.entrySet().containsAll(written.entrySet()));
    }
  }
}
