package dev.troupe.starter;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.JournalStatus;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.replication.store.Level;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the journal's status says about the replicated parts that the journal does not operate. */
@Tag("slow")
@Tag("sweep")
class StoreStatusTest {
  private static final String OWN_VOTERS =
      "troupe.replicated-log.groups.job.voters = [n1, n2, n4]\n";

  @TempDir private Path folder;

  private static Behavior<Void> running(Consumer<ActorSystem<?>> startup) {
    return Behaviors.setup(
        context -> {
          startup.accept(context.getSystem());
          return Behaviors.empty();
        });
  }

  private static void storeAndJob(ActorSystem<?> system) {
    Replication.get(system);
    Consensus.get(system).runOnLeader("job", lease -> Behaviors.empty());
  }

  private static Simulation start(int nodes, String settings, Consumer<ActorSystem<?>> startup) {
    var sim =
        Simulation.seeded(1)
            .config(
                """
                include required(classpath("troupe.conf"))
                troupe.voters = [n1, n2, n3]
                troupe.store { nodes = [n1, n2, n3], partitions = 4 }
                """
                    + settings)
            .nodes(nodes, node -> running(startup))
            .start();
    Calls.awaitCleanStatus(sim);
    return sim;
  }

  private static ReplicatedStore<String> carts(ActorSystem<?> system) {
    return Replication.get(system).store("carts", String.class);
  }

  private static void write(Simulation sim, String node, String item) {
    Calls.await(sim, node, it -> carts(it).update("ada", old -> item));
  }

  private static JournalStatus status(Simulation sim) {
    return Calls.await(sim, "n1", it -> JournalAdmin.get(it).status());
  }

  private static List<String> notices(Simulation sim) {
    return Calls.await(sim, "n1", it -> JournalAdmin.get(it).notices());
  }

  private static String voters(String list) {
    return "troupe.voters = %1$s\ntroupe.cluster-journal.nodes = %1$s".formatted(list);
  }

  @Test
  void rollingRestartsAreHealthyAgainPromptlyAndAddNoNameToAContext() {
    try (var sim = start(3, "", Replication::get)) {
      for (int deploy = 0; deploy < 3; deploy++) {
        for (var node : sim.nodes()) {
          Calls.stop(sim, node.id().name());
          sim.nodes().stream()
              .filter(SimulatedNode::isUp)
              .forEach(it -> write(sim, it.id().name(), "anvil"));
          node.restart();
          Duration restarted = sim.time();
          Calls.awaitCleanStatus(sim);
          assertThat(sim.time().minus(restarted)).isLessThan(ofSeconds(10));
        }
      }
      var read = Calls.await(sim, "n1", it -> carts(it).get("ada"));
      assertThat(read.context().counters()).hasSizeLessThanOrEqualTo(3);
    }
  }

  /** Follows "A lost disk" in operate/losing-and-adding-nodes.md. */
  @Test
  void replacedVoterIsMissingFromTheStoreUntilANodeWithItsNameHasCopiedIt() {
    try (var sim = start(3, "", Replication::get)) {
      write(sim, "n1", "anvil");
      sim.node("n3").crash();
      sim.runFor(ofSeconds(60));
      sim.addNode("n4", node -> running(Replication::get), voters("[n1, n2, n3, n4]"));
      sim.runFor(ofSeconds(20));

      var replaced =
          Calls.await(sim, "n1", it -> JournalAdmin.get(it).replace("n3", "n4", ofSeconds(60)));
      assertThat(replaced.problems())
          .anyMatch(it -> it.matches("n3 .* the store.* same name.*troupe journal replace.*"));
      for (String name : List.of("n1", "n2", "n4")) {
        Calls.stop(sim, name);
        sim.node(name).configure(voters("[n1, n2, n4]"));
        sim.node(name).restart();
        sim.runFor(ofSeconds(15));
      }
      write(sim, "n1", "rope");
      var degraded = status(sim.runFor(ofSeconds(90)));
      assertThat(degraded.toleratedFailures()).isZero();
      assertThat(degraded.problems())
          .satisfiesExactly(
              it -> assertThat(it).startsWith("n3 is unreachable, and a replica of the store"),
              it -> assertThat(it).startsWith("on n1, the store's hints for n3"));

      sim.node("n3").disk().replace();
      sim.node("n3").changeAddress();
      sim.node("n3").configure(voters("[n1, n2, n4]"));
      sim.node("n3").restart();
      Calls.awaitCleanStatus(sim);

      Calls.stop(sim, "n2");
      var copied = Calls.await(sim, "n3", it -> carts(it).withLevel(Level.ONE).get("ada"));
      assertThat(copied.values()).containsExactly("rope");
      write(sim, "n1", "tent");
    }
  }

  @Test
  void replicaThatStillCopiesAddsNoToleratedFailure() {
    try (var sim = start(5, "troupe.store.nodes = [n3, n4, n5]", Replication::get)) {
      Calls.stop(sim, "n4");
      assertThat(status(sim).toleratedFailures()).isZero();

      Calls.stop(sim, "n5");
      sim.node("n5").disk().replace();
      sim.node("n5").restart();
      var status = status(sim.runFor(ofSeconds(20)));
      assertThat(status.toleratedFailures()).isEqualTo(-1);
      assertThat(status.problems())
          .anyMatch(it -> it.startsWith("the store has no quorum"))
          .anyMatch(it -> it.matches("n5 .* copying 4 partitions from \\[n4].*"));

      sim.node("n4").restart();
      Calls.awaitCleanStatus(sim);
    }
  }

  @Test
  void deployThatAddsTheStoreCanProceedButMustNotStayIncomplete() {
    try (var sim = start(3, "", system -> {})) {
      for (String name : List.of("n1", "n2")) {
        Calls.stop(sim, name);
        sim.node(name).deploy(node -> running(Replication::get));
        sim.node(name).restart();
        assertThat(Calls.awaitStatusWithoutProblems(sim).toleratedFailures()).isZero();
      }
      assertThat(notices(sim))
          .satisfiesExactly(
              it -> assertThat(it).startsWith("n3 runs without the store"),
              it -> assertThat(it).startsWith("a backup omits the store"));

      assertThat(status(sim.runFor(ofMinutes(10))).problems())
          .anyMatch(it -> it.startsWith("n3 runs without the store"));
    }
  }

  @Test
  void nodeWithALongerListOfTheStoresNodesCannotJoin() {
    try (var sim = start(3, "", Replication::get)) {
      sim.addNode("n4", node -> running(Replication::get), "troupe.store.nodes = [n1, n2, n3, n4]");
      sim.addNode("n5", node -> running(Replication::get), "troupe.store.nodes = [n3, n2, n1]");
      sim.addNode("n6", node -> running(system -> {}), "troupe.store.nodes = []");
      sim.runFor(ofSeconds(30));

      assertThat(sim.nodes())
          .filteredOn(SimulatedNode::isUp)
          .map(it -> it.id().name())
          .containsExactly("n1", "n2", "n3", "n5", "n6");
    }
  }

  @Test
  void nodeWithOtherPartitionsOrAnotherReplicationFactorCannotJoin() {
    try (var sim = start(3, "", Replication::get)) {
      sim.addNode("n4", node -> running(Replication::get), "troupe.store.partitions = 8");
      sim.addNode("n5", node -> running(Replication::get), "troupe.store.replication-factor = 2");
      sim.addNode("n6", node -> running(Replication::get), "troupe.store.copies = 2");
      sim.addNode("n7", node -> running(Replication::get), "troupe.store.copies = 3");
      sim.runFor(ofSeconds(30));

      assertThat(sim.nodes())
          .filteredOn(SimulatedNode::isUp)
          .map(it -> it.id().name())
          .containsExactly("n1", "n2", "n3", "n7");
    }
  }

  /** Only the member that admits a node compares their settings, and it may have no store. */
  @Test
  void admittedNodeWithAnotherRingIsAProblem() {
    String unchecked = "pekko.cluster.configuration-compatibility-check.enforce-on-join = off\n";
    try (var sim = start(3, unchecked, Replication::get)) {
      sim.addNode("n4", node -> running(Replication::get), "troupe.store.nodes = [n1, n2, n3, n4]");
      sim.runFor(ofSeconds(30));

      assertThat(status(sim).problems())
          .anySatisfy(
              it ->
                  assertThat(it)
                      .contains(
                          "place the keys of the store differently",
                          "[n4] with",
                          "[n1, n2, n3] with"));
    }
  }

  @Test
  void groupWithItsOwnVotersCountsInTheStatus() {
    try (var sim = start(4, OWN_VOTERS, StoreStatusTest::storeAndJob)) {
      Calls.stop(sim, "n4");
      var status = status(sim);
      assertThat(status.toleratedFailures()).isZero();
      assertThat(status.problems())
          .singleElement()
          .asString()
          .startsWith("n4 is unreachable, and a replica of the Raft group job");

      sim.node("n4").restart();
      Calls.awaitCleanStatus(sim);
    }
  }

  /** No setting shows that an operator takes backups by hand, or from a cron job. */
  @Test
  void omissionsAreListedWithoutScheduledBackups() {
    try (var sim = start(4, OWN_VOTERS, StoreStatusTest::storeAndJob)) {
      assertThat(notices(sim))
          .singleElement()
          .asString()
          .contains("backup omits the Raft group job, the store");
    }
  }

  @Test
  void backupAndRestoreListWhatTheyOmit() {
    String omitted = "the Raft group job, the store";
    String settings = OWN_VOTERS + RestoreTest.continuous(folder);
    try (var sim = start(4, settings, StoreStatusTest::storeAndJob)) {
      var point = sim.runFor(ofSeconds(15)).instant();
      assertThat(notices(sim.runFor(ofSeconds(5))))
          .singleElement()
          .asString()
          .startsWith("a backup omits " + omitted);

      sim.nodes().forEach(SimulatedNode::crash);
      for (var node : sim.nodes()) {
        node.disk().replace();
        node.configure(
            "troupe.cluster-journal { restore-from = \"%s\", restore-to = \"%s\" }"
                .formatted(folder, point));
        node.restart();
      }
      sim.runFor(ofSeconds(30));

      assertThat(notices(sim)).anyMatch(it -> it.startsWith("the restore omitted " + omitted));
      assertThat(status(sim).problems()).singleElement().asString().contains("promote");
    }
  }
}
