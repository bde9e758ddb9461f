package dev.troupe.starter;

import static dev.troupe.starter.RestoreTest.continuous;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.backup.Verification;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.clusterjournal.runtime.StartupRestore;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log's record of the backups, and what status and metrics make of it. */
@Tag("slow")
@Tag("sweep")
class BackupRepositoryTest {
  @TempDir private static Path ofSeeds;
  @TempDir private Path root;

  private static Map<String, Double> gauges(Relay app) {
    var all = new TreeMap<String, Double>();
    app.await("n2", it -> completedStage(Monitoring.get(it).meters().all()))
        .forEach(it -> all.put(it.metric.name() + it.tagValues, it.value()));
    return all;
  }

  private static void awaitProblem(Relay app, String text) {
    app.awaitStatus(it -> it.problems().toString().contains(text));
  }

  @Test
  void emptyVolumeIsAProblemUntilTheOperatorResetsTheBackups() throws IOException {
    Path folder = root.resolve("volume");
    try (var app = new Relay(1, continuous(folder))) {
      app.audit();
      gauges(app);
      app.sim.runFor(ofSeconds(12));
      assertThat(gauges(app))
          .containsEntry("troupe.journal.problems[backup]", 0.0)
          .containsEntry("troupe.group.feature.level[cluster-journal-0]", 5.0)
          .hasEntrySatisfying(
              "troupe.backup.age.seconds[]", it -> assertThat(it).isBetween(0.0, 5.0))
          .hasEntrySatisfying("troupe.journal.free.bytes[]", it -> assertThat(it).isPositive());
      Files.move(folder, root.resolve("old"));
      Files.createDirectory(folder);
      app.run(3);

      awaitProblem(app, "n1 cannot write backups: " + folder + " is not the repository in use");
      app.sim.runFor(ofSeconds(15));
      assertThat(folder).isEmptyDirectory();
      assertThat(gauges(app).get("troupe.journal.problems[backup]")).isPositive();
      assertThat(gauges(app).get("troupe.backup.age.seconds[]")).isGreaterThan(5);
      app.admin(JournalAdmin::resetBackups);
      app.awaitStatus(it -> it.problems().isEmpty() && it.lastBackup().isPresent());
      app.loseAll(RestoreTest.from(folder, ""));
      assertThat(app.audit()).isEqualTo(3);
    }
  }

  @Test
  void resetInTheSameFolderStartsAChainWithoutTheDamagedIncrement() throws IOException {
    try (var app = new Relay(1, continuous(root))) {
      app.audit();
      app.sim.runFor(ofSeconds(8));
      Path damaged = BackupFolder.at(root).orElseThrow().increments().getFirst().file();
      Files.write(damaged, new byte[(int) Files.size(damaged)]);

      app.admin(JournalAdmin::resetBackups);
      app.run(3);
      app.sim.runFor(ofSeconds(8));

      assertThat(BackupFolder.at(root).orElseThrow().bases()).hasSize(2);
      assertThat(Chain.select(root, Optional.empty()).files()).doesNotContain(damaged);
    }
  }

  @Test
  void truncatedIncrementIsReplacedByABase() throws IOException {
    String fast = continuous(root) + "troupe.cluster-journal.backup.increment-interval = 1s";
    try (var app = new Relay(1, fast)) {
      app.audit();
      app.sim.runFor(ofSeconds(5));
      Path damaged = BackupFolder.at(root).orElseThrow().increments().getFirst().file();
      Files.write(damaged, new byte[0]);

      app.sim.runFor(ofSeconds(35));

      assertThat(BackupFolder.at(root).orElseThrow().bases()).hasSize(2);
      assertThat(Chain.select(root, Optional.empty()).files()).doesNotContain(damaged);
    }
  }

  @Test
  void lostBackupNodeIsAProblemUntilBackupsAreSwitchedOff() {
    try (var app = new Relay(1, "")) {
      app.sim.node("n4").configure(continuous(root));
      app.sim.node("n4").stop();
      app.awaitStatus(it -> it.lastBackup().isPresent());
      app.sim.runFor(ofSeconds(5));
      app.sim.node("n4").crash();

      awaitProblem(app, "the backup has had no new point for");
      app.admin(JournalAdmin::resetBackups);
      app.awaitStatus(it -> it.problems().isEmpty());
    }
  }

  @Test
  void cleanShutdownOfAllNodesLeavesEveryWriteInTheBackup() {
    String slow = continuous(root) + "troupe.cluster-journal.backup.increment-interval = 20s";
    try (var app = new Relay(1, slow)) {
      app.audit();
      app.awaitStatus(it -> it.lastBackup().isPresent());
      app.run(5);
      app.sim.nodes().forEach(SimulatedNode::stop);
      app.sim.eventually(Relay.TIMEOUT, "an exit", () -> !app.exits.isEmpty());

      app.loseAll(RestoreTest.from(root, ""));
      assertThat(app.audit()).isEqualTo(5);
    }
  }

  @SimulationTest(seeds = 2)
  void copyThatCrashesWhileItIsCommittedStaysPausedWithoutTheSettings(long seed)
      throws IOException {
    try (var app = new Relay(seed, "")) {
      app.audit();
      Path file = Files.createTempDirectory(ofSeeds, "seed").resolve("backup");
      app.admin(it -> it.backup(file));
      Instant point = Verification.of(file, step -> {}).periods().getLast().until();
      var tokens = List.copyOf(app.leaderTokens);
      app.loseAll("restore-from = \"%s\", restore-to = \"%s\"".formatted(file, point));
      var restores = new ArrayList<StartupRestore>();
      for (SimulatedNode node : app.sim.nodes()) {
        node.call("watch", it -> restores.add(JournalRuntime.in(it).restore()));
      }
      app.sim.eventually(
          Relay.TIMEOUT,
          "the restore",
          () -> restores.stream().anyMatch(it -> it.obstacle().orElse("").contains("committing")));
      app.sim.runFor(Duration.ofMillis(50));

      for (SimulatedNode node : app.sim.nodes()) {
        node.crash();
        node.configure("troupe.cluster-journal { restore-from = \"\", restore-to = \"\" }");
        node.restart();
      }
      app.sim.runFor(ofSeconds(30));

      awaitProblem(app, "this is a restored copy");
      assertThat(app.leaderTokens).isEqualTo(tokens);
    }
  }

  @Test
  void doubtOfOneNodeAndDifferentTargetsStopTheRestore() throws IOException {
    try (var app = new Relay(1, "")) {
      app.audit();
      for (String node : List.of("n1", "n2")) {
        app.run(1);
        app.admin(it -> it.backup(root.resolve(node)));
      }
      byte[] newest = Files.readAllBytes(root.resolve("n2"));
      Files.writeString(root.resolve("n2"), "damaged");
      Relay.VOTERS.forEach(
          node -> app.lose(List.of(node), RestoreTest.from(root.resolve(node), "")));
      app.lose(List.of("n4"), "");
      app.sim.runFor(ofSeconds(25));
      assertThat(app.admin(JournalAdmin::readiness).healthy()).isFalse();

      app.lose(List.of("n3"), RestoreTest.from(root.resolve("n3"), Instant.EPOCH));
      awaitProblem(app, "give all nodes the same settings");
      Files.write(root.resolve("n2"), newest);
      app.sim.runFor(ofSeconds(10));
      assertThat(app.admin(JournalAdmin::readiness).healthy()).isFalse();
      app.lose(List.of("n3"), RestoreTest.from(root.resolve("n3"), ""));
      assertThat(app.audit()).isEqualTo(2);
    }
  }

  @Test
  void restoreThatWouldLeaveOutGroupsNeedsConsent() {
    try (var app = new Relay(1, "troupe.replicated-log.max-feature-level = 2")) {
      app.audit();
      app.run(3);
      app.admin(it -> it.backup(root.resolve("file")));
      app.loseAll(RestoreTest.from(root.resolve("file"), ""));

      awaitProblem(app, "To start the groups [coordination, job, laps] empty");
      app.loseAll("restore-without = [coordination, job, laps]");
      app.awaitHealth();
      assertThat(app.await("n1", it -> Relay.states(it).getObject("d")).revision()).isEqualTo(3);
    }
  }
}
