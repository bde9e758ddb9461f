package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Persistent actors without a supervisor survive a cluster that is slow to start. */
@Tag("slow")
@Tag("sweep")
class WaitingRecoveriesTest {
  private final List<String> handled = new ArrayList<>();

  private final class Events extends EventSourcedBehavior<String, String, String> {
    private final String pluginSuffix;

    Events(String pluginSuffix) {
      super(PersistenceId.ofUniqueId("events"));
      this.pluginSuffix = pluginSuffix;
    }

    @Override
    public String journalPluginId() {
      return "troupe.cluster-journal" + pluginSuffix;
    }

    @Override
    public String snapshotPluginId() {
      return "troupe.cluster-snapshot-store" + pluginSuffix;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> Effect().none().thenRun(() -> handled.add(command));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> event;
    }
  }

  private final class State extends DurableStateBehavior<String, String> {
    State() {
      super(PersistenceId.ofUniqueId("state"));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, String>
        commandHandler() {
      return (state, command) -> Effect().none().thenRun(() -> handled.add(command));
    }
  }

  private Behavior<Void> application(ActorContext<Void> context) {
    context.spawnAnonymous(new Events("")).tell("events");
    context.spawnAnonymous(new Events("-read-only")).tell("read-only");
    context.spawnAnonymous(new State()).tell("state");
    return Behaviors.empty();
  }

  @Test
  void recoveriesOutlastARestore(@TempDir Path backup) {
    try (var sim =
        Simulation.seeded(1)
            .config(
                """
                include required(classpath("troupe.conf"))
                troupe { voters = [n1], cluster-journal.backup.folder = "%s" }
                """
                    .formatted(backup))
            .nodes(1, node -> Behaviors.setup(this::application))
            .start()) {
      sim.runFor(ofSeconds(30));
      SimulatedNode node = sim.node("n1");
      node.crash();
      node.disk().replace();
      node.configure(
          "troupe.cluster-journal { restore-from = \"%s\", backup.folder = \"\" }"
              .formatted(backup));
      handled.clear();

      node.restart();
      sim.runFor(ofSeconds(60));
      assertThat(handled).containsExactlyInAnyOrder("events", "read-only", "state");
    }
  }

  @Test
  void recoveriesOutlastALateMajorityAndItsWaitForAVoterThatMissesTheUpgrade() {
    String settings =
        """
        include required(classpath("troupe.conf"))
        troupe { voters = [n1, n2, n3], replicated-log.max-feature-level = 3 }
        """;
    try (var sim =
        Simulation.seeded(1)
            .config(settings)
            .nodes(
                3,
                node ->
                    node.id().name().equals("n1")
                        ? Behaviors.setup(this::application)
                        : Behaviors.<Void>empty())
            .start()) {
      sim.runFor(ofSeconds(15));
      sim.nodes().forEach(SimulatedNode::crash);
      sim.nodes().forEach(it -> it.configure("troupe.replicated-log.max-feature-level = 4"));
      handled.clear();

      sim.node("n1").restart();
      sim.runFor(ofSeconds(50));
      sim.node("n2").restart();
      sim.runFor(ofSeconds(25));
      assertThat(handled).isEmpty();
      sim.runFor(ofSeconds(20));
      assertThat(handled).containsExactlyInAnyOrder("events", "read-only", "state");
    }
  }
}
