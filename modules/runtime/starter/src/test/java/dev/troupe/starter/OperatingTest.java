package dev.troupe.starter;

import static dev.troupe.starter.OperatedApplication.TIMEOUT;
import static dev.troupe.starter.OperatedApplication.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.JournalAdmin.RecoveredGroup;
import dev.troupe.clusterjournal.JournalStatus;
import dev.troupe.clusterjournal.JournalStatus.Group;
import dev.troupe.clusterjournal.JournalStatus.Replica;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** The journal's procedures, applied to an application that also uses the extensions. */
@Tag("slow")
@Tag("sweep")
class OperatingTest {

  private static void assertVoters(JournalStatus status, String... voters) {
    assertThat(status.groups())
        .extracting(Group::name)
        .containsExactly("cluster-journal-0", "coordination", "job");
    assertThat(status.groups())
        .allSatisfy(
            it -> assertThat(it.voters()).extracting(Replica::node).containsExactly(voters));
  }

  private static void assertKeptItsState(OperatedApplication app, String node) {
    assertThat(app.keys(node, it -> it.get("key")).value()).contains("value");
    assertThat(app.tokens).isSorted().doesNotHaveDuplicates();
  }

  @SimulationTest(seeds = 1)
  void keysAndFencingTokensSurviveTheReplacementOfEveryNode(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      app.add("client", ""); // Its settings are never updated.
      app.keys("client", it -> it.put("key", "value"));
      for (int old = 1; old <= 3; old++) {
        String gone = "n" + old;
        String[] voters = {"n" + (old + 1), "n" + (old + 2), "n" + (old + 3)};
        app.add(voters[2], settings(gone, voters[0], voters[1], voters[2]));
        app.admin(it -> it.replace(gone, voters[2], TIMEOUT));
        app.stop(gone);
        app.sim.node(gone).remove();
      }
      for (String node : List.of("n4", "n5", "n6")) {
        app.sim.node(node).configure(settings("n4", "n5", "n6"));
        app.restart(node);
      }

      JournalStatus status = app.awaitHealth();
      assertKeptItsState(app, "n6");
      assertKeptItsState(app, "client");
      assertThat(app.tokens).hasSizeGreaterThan(1);
      assertVoters(status, "n4", "n5", "n6");
      assertThat(status.toleratedFailures()).isOne();
    }
  }

  @SimulationTest(seeds = 1)
  void firstNodeMayRestartAtAnyStepOfGrowingToThree(long seed) {
    try (var app = new OperatedApplication(seed, "n1")) {
      app.keys("n1", it -> it.put("key", "value"));
      String three = settings("n1", "n2", "n3");
      app.sim.node("n1").configure(three);
      app.sim.addNode("n2", app::guardian, three);
      app.add("n3", three);
      assertKeptItsState(app, "n3");

      app.restart("n1");
      app.awaitStatus(it -> it.toleratedFailures() == 0);
      assertVoters(
          app.admin(it -> it.resize(List.of("n1", "n2", "n3"), 3, TIMEOUT)), "n1", "n2", "n3");
      app.sim.node("n1").crash();
      app.sim.runFor(Duration.ofSeconds(5));
      assertKeptItsState(app, "n2");

      app.sim.node("n1").restart();
      app.awaitCluster();
      assertThat(app.awaitHealth().toleratedFailures()).isOne();
    }
  }

  @SimulationTest(seeds = 1)
  void eachLostVolumeHealsOnceItsNodeRunsEveryGroup(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      app.keys("n1", it -> it.put("key", "value"));
      for (String node : List.of("n1", "n2", "n3")) {
        app.sim.node(node).crash();
        app.sim.node(node).disk().replace();
        app.sim.node(node).restart();
        app.awaitCluster();
        assertThat(app.awaitHealth().toleratedFailures()).isOne();
      }
      assertKeptItsState(app, "n3");

      app.hasJob = false;
      app.restart("n3");
      JournalStatus status =
          app.awaitStatus(
              it -> it.groups().getFirst().toleratedFailures() == 1); // It may still start the job.
      assertThat(status.toleratedFailures()).isZero();
      assertThat(status.problems()).singleElement().asString().contains("n3", "[job]");
    }
  }

  @SimulationTest(seeds = 1)
  void everyGroupContinuesFromTheLastDiskAndRegainsItsRedundancy(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      app.keys("n1", it -> it.put("key", "value"));
      app.sim.runFor(Duration.ofSeconds(2));
      app.sim.nodes().forEach(node -> node.crash());
      List<String> lost = List.of("n2", "n3");
      lost.forEach(node -> app.sim.node(node).disk().replace());
      app.sim.nodes().forEach(node -> node.restart());
      app.awaitCluster();

      for (boolean dryRun : List.of(true, false)) {
        assertThat(app.admin(JournalAdmin::status).groups()).allMatch(it -> it.leader().isEmpty());
        assertThat(app.admin(it -> it.forceNewCluster(lost, dryRun)).groups())
            .extracting(RecoveredGroup::name)
            .containsExactly("cluster-journal-0", "coordination", "job");
      }
      assertVoters(
          app.admin(it -> it.resize(List.of("n1", "n2", "n3"), 3, TIMEOUT)), "n1", "n2", "n3");
      assertThat(app.awaitHealth().toleratedFailures()).isOne();
      assertThat(app.keys("n3", it -> it.get("key")).value()).contains("value");
    }
  }

  private static long lockToken(OperatedApplication app, String node) {
    var token = new CompletableFuture<Long>();
    app.sim
        .node(node)
        .call(
            "lock",
            on ->
                CoordinationService.get(on)
                    .withLock(
                        "lock",
                        Duration.ofSeconds(30),
                        lock -> CompletableFuture.completedStage(lock.token()))
                    .thenAccept(token::complete));
    app.sim.eventually(TIMEOUT, "the lock is granted", token::isDone);
    return token.join();
  }

  @SimulationTest(seeds = 1)
  void forcedNewClusterSkipsTheTokensThatItsSurvivorMissed(long seed) {
    assertForceSkipsTokens(seed, "");
  }

  @SimulationTest(seeds = 1)
  void forcedNewClusterSkipsThemWithoutTheClock(long seed) {
    assertForceSkipsTokens(seed, "troupe.tokens-follow-clock = off");
  }

  private static void assertForceSkipsTokens(long seed, String settings) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      app.awaitHealth();
      app.sim.runFor(Duration.ofSeconds(5));
      app.stop("n1");
      List<String> lost = List.of("n2", "n3");
      lockToken(app, "n2");
      long missed = lockToken(app, "n2");
      long leader = app.tokens.getLast();
      lost.forEach(node -> app.sim.node(node).crash());
      lost.forEach(node -> app.sim.node(node).disk().replace());
      app.sim.nodes().forEach(node -> node.configure(settings));
      app.sim.nodes().forEach(node -> node.restart());
      app.awaitCluster();

      app.admin(it -> it.forceNewCluster(lost, false));
      assertThat(lockToken(app, "n1")).isGreaterThan(missed);
      app.sim.eventually(
          TIMEOUT,
          "the job's token skips many elections",
          () -> app.tokens.getLast() > leader + 1000);
    }
  }

  @SimulationTest(seeds = 1)
  void groupThatWasLeftBehindIsNotStartedAgainEmpty(long seed) {
    try (var app = new OperatedApplication(seed, "n1")) {
      app.sim.eventually(TIMEOUT, "the job runs", () -> !app.tokens.isEmpty());
      app.sim.runFor(Duration.ofSeconds(3));
      app.hasJob = false;
      app.restart("n1");
      app.add("n2", settings("n1", "n2") + ", troupe.cluster-journal.replication-factor = 1");
      assertThatThrownBy(() -> app.admin(it -> it.replace("n1", "n2", TIMEOUT)))
          .hasMessageContaining("no node runs the group job");
      app.sim.runFor(Duration.ofSeconds(3));
      app.stop("n1");
      app.sim.node("n1").remove();

      app.hasJob = true;
      app.sim.node("n2").configure(settings("n2"));
      app.restart("n2");
      app.sim.runFor(Duration.ofSeconds(10));

      assertThat(app.tokens).hasSize(1);
      assertThat(app.awaitStatus(it -> it.toleratedFailures() < 0).problems())
          .filteredOn(it -> it.contains("job has existed, and is never started again empty"))
          .singleElement()
          .asString()
          .as("voters that are only slow look the same, so deleting the group is the last advice")
          .startsWith("no voter of job has answered")
          .containsSubsequence("check the load", "Only if those folders are lost", "delete-group");
    }
  }
}
