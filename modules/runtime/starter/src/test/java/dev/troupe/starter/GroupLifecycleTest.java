package dev.troupe.starter;

import static dev.troupe.starter.OperatedApplication.TIMEOUT;
import static dev.troupe.starter.OperatedApplication.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Releases that add and remove a leader's job and a state machine, and the deletion of their
 * groups.
 */
@Tag("slow")
@Tag("sweep")
class GroupLifecycleTest {

  @TempDir private static Path folder;

  record Count(int value) {}

  record Increment() implements RecordMachine.Command<Count, Integer> {
    @Override
    public RecordMachine.Result<Count, Integer> applyTo(Count state) {
      return new RecordMachine.Result<>(new Count(state.value() + 1), state.value() + 1);
    }
  }

  private static RecordMachine<Count> counter(ActorSystem<?> system) {
    return Consensus.get(system).stateMachine("counter", new Count(0), Increment.class);
  }

  private static int increment(OperatedApplication app) {
    return app.on("n1", it -> counter(it).submit(new Increment()));
  }

  private static void release(OperatedApplication app, boolean hasGroups) {
    app.hasJob = hasGroups;
    app.startup = hasGroups ? GroupLifecycleTest::counter : system -> {};
  }

  /**
   * Follows the manual: the status must be healthy before the next node stops. Returns the notices.
   */
  private static List<String> rollOut(OperatedApplication app, String... nodes) {
    for (String node : nodes) {
      app.restart(node);
      assertThat(app.awaitHealth().toleratedFailures()).isOne();
    }
    app.awaitHealth();
    return app.admin(JournalAdmin::notices);
  }

  private static void restart(OperatedApplication app, String... nodes) {
    List.of(nodes).forEach(app::restart);
  }

  private static boolean hasFirstLog(OperatedApplication app, String node) {
    return app.on(
            node,
            system ->
                PersistenceQuery.get(system)
                    .getReadJournalFor(LogReadJournal.class, "troupe.read-journal")
                    .currentEventsByPersistenceId(
                        "replicated-log-counter|" + node, 0, Long.MAX_VALUE)
                    .runWith(Sink.headOption(), system))
        .isPresent();
  }

  private static void assertNotDeleted(
      OperatedApplication app, String group, Class<? extends Throwable> failure, String reason) {
    assertThatThrownBy(() -> app.admin(it -> it.deleteGroup(group)))
        .hasCauseInstanceOf(failure)
        .hasMessageContaining(reason);
  }

  @SimulationTest(seeds = 1)
  void groupsAreAddedAndRemovedWithoutAStallAndARollbackFindsTheirData(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      release(app, true);
      assertThat(rollOut(app, "n3")).singleElement().asString().contains("[n1, n2]", "counter");
      assertThat(rollOut(app, "n2", "n1")).isEmpty();
      assertThat(increment(app)).isOne();

      release(app, false);
      rollOut(app, "n3", "n2");
      String voters = settings("n1", "n2", "n3", "n4");
      app.add("n4", voters);
      app.admin(it -> it.replace("n3", "n4", TIMEOUT));
      app.stop("n3");
      app.sim.node("n3").remove();
      app.sim.nodes().forEach(node -> node.configure(voters));
      app.restart("n2");
      assertThat(rollOut(app, "n1")).hasSize(2).allMatch(it -> it.contains("delete-group"));
      app.sim.node("n2").crash();
      app.sim.node("n2").disk().replace();
      app.sim.node("n2").restart();
      app.awaitCluster();
      app.awaitHealth();
      app.admin(it -> it.resize(List.of("n4"), 1, TIMEOUT));

      assertThat(app.<Integer>on("n4", it -> counter(it).submit(new Increment()))).isEqualTo(2);
    }
  }

  @SimulationTest(seeds = 1)
  void deletedNameStartsEmptyAlsoIfAVoterMissedTheDeletion(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      release(app, true);
      restart(app, "n1", "n2", "n3");
      app.add("client", "");
      assertThat(increment(app)).isOne();
      assertNotDeleted(app, "coordination", RejectedException.class, "Troupe's own");
      assertNotDeleted(app, "typo", RejectedException.class, "check the name");

      release(app, false);
      restart(app, "n1", "n2");
      assertNotDeleted(app, "counter", RejectedException.class, "[client, n3] still run");
      app.stop("client");
      app.sim.node("client").remove();
      app.awaitCluster();
      app.sim.node("n3").crash();
      app.sim.runFor(Duration.ofSeconds(3));
      assertNotDeleted(app, "counter", UnavailableException.class, "n3] did not reply");
      app.sim.runFor(Duration.ofSeconds(40)); // The cluster removes it.
      assertThat(hasFirstLog(app, "n1")).isTrue();
      List.of("counter", "job", "job").forEach(group -> app.admin(it -> it.deleteGroup(group)));
      assertThat(hasFirstLog(app, "n1")).isFalse();
      assertThat(app.admin(JournalAdmin::notices)).isEmpty();

      int starts = app.tokens.size();
      release(app, true);
      app.sim.node("n3").restart();
      app.awaitCluster();
      rollOut(app, "n2", "n1");
      assertThat(increment(app)).isOne();
      assertThat(hasFirstLog(app, "n3")).isFalse();
      assertThat(app.tokens).hasSizeGreaterThan(starts).isSorted().doesNotHaveDuplicates();
      app.sim.node("n2").crash();
      app.sim.node("n2").disk().replace();
      app.sim.node("n2").restart();
      app.awaitCluster();
      app.awaitHealth();
      app.restart("n1");
      assertThat(increment(app)).isEqualTo(2);
    }
  }

  @SimulationTest(seeds = 1)
  void voterThatOpenedADeletedGroupWhileAloneShutsDownOnce(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      release(app, false);
      restart(app, "n1", "n2");
      app.stop("n3");
      app.sim.runFor(Duration.ofSeconds(10));
      app.admin(it -> it.deleteGroup("job"));
      List.of("n1", "n2").forEach(app::stop);

      int starts = app.tokens.size();
      app.hasJob = true;
      app.sim.node("n3").restart();
      app.sim.runFor(Duration.ofSeconds(20));
      List.of("n1", "n2").forEach(node -> app.sim.node(node).restart());
      app.sim.eventually(TIMEOUT, "n3 shuts down", () -> !app.sim.node("n3").isUp());
      assertThat(app.tokens).hasSize(starts);
      app.sim.node("n3").restart();
      app.sim.eventually(TIMEOUT, "the job runs", () -> app.tokens.size() > starts);
      assertThat(app.tokens).isSorted().doesNotHaveDuplicates();
    }
  }

  @SimulationTest(seeds = 1)
  void deletedNameCannotBeUsedWithVotersOfItsOwn(long seed) {
    try (var app = new OperatedApplication(seed, "n1")) {
      release(app, true);
      app.restart("n1");
      release(app, false);
      app.restart("n1");
      app.admin(it -> it.deleteGroup("counter"));

      release(app, true);
      app.stop("n1");
      app.sim.node("n1").configure("troupe.replicated-log.groups.counter.voters = [n1]");
      app.sim.node("n1").restart();
      app.sim.eventually(TIMEOUT, "n1 shuts down", () -> !app.sim.node("n1").isUp());
    }
  }

  @SimulationTest(seeds = 1)
  void groupMovesToANodeThatDoesNotRunIt(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      app.hasJob = false;
      rollOut(app, "n3");

      assertThat(app.admin(it -> it.resize(List.of("n3"), 1, TIMEOUT)).groups())
          .hasSize(3)
          .allMatch(it -> it.voters().size() == 1);
      int starts = app.tokens.size();
      app.hasJob = true;
      app.restart("n3");
      app.sim.eventually(TIMEOUT, "the job runs", () -> app.tokens.size() > starts);
      assertThat(app.tokens).isSorted().doesNotHaveDuplicates();
    }
  }

  @SimulationTest(seeds = 1)
  void forcedNewClusterSkipsNoGroupThatASurvivorHasYetToStart(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      release(app, true);
      restart(app, "n1", "n2", "n3");
      assertThat(increment(app)).isOne();
      app.sim.runFor(Duration.ofSeconds(3));
      release(app, false);
      app.sim.nodes().forEach(SimulatedNode::crash);
      app.sim.node("n1").restart();
      app.sim.runFor(Duration.ofSeconds(12));
      var lost = List.of("n2", "n3");

      assertThatThrownBy(() -> app.admin(it -> it.forceNewCluster(lost, true)))
          .hasMessageContaining("n1 has just started, and does not run the group counter yet");
      app.sim.runFor(Duration.ofSeconds(30));
      assertThat(app.admin(it -> it.forceNewCluster(lost, false)).groups())
          .extracting(JournalAdmin.RecoveredGroup::name)
          .contains("counter");
      assertThat(increment(app)).isEqualTo(2);
    }
  }

  @SimulationTest(seeds = 1)
  void stateMachineThatIsStartedAtItsFirstUseIsInEveryBackup(long seed) throws IOException {
    Path file = Files.createTempDirectory(folder, "seed").resolve("backup");
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      release(app, true);
      restart(app, "n1", "n2", "n3");
      assertThat(increment(app)).isOne();
      release(app, false);
      rollOut(app, "n3", "n2", "n1");
      assertThat(increment(app)).as("the first use on one node").isEqualTo(2);
      rollOut(app, "n1");
      app.admin(it -> it.backup(file));

      app.sim.nodes().forEach(SimulatedNode::crash);
      for (var node : app.sim.nodes()) {
        node.disk().replace();
        node.configure("troupe.cluster-journal.restore-from = \"%s\"".formatted(file));
        node.restart();
      }
      app.awaitCluster();
      app.awaitStatus(it -> it.groups().size() == 4);
      app.awaitHealth();
      assertThat(increment(app)).as("the first use after the restore").isEqualTo(3);
    }
  }
}
