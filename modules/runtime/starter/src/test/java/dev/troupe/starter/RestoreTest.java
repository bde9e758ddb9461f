package dev.troupe.starter;

import static dev.troupe.simulation.network.LinkSettings.LOCAL_NETWORK;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a whole application. */
@Tag("slow")
@Tag("sweep")
class RestoreTest {

  private static final String TWO_GROUPS = "troupe.cluster-journal.groups = 2\n";

  @TempDir private Path folder;

  static String continuous(Path to) {
    return "troupe.cluster-journal.backup { folder = \"%s\", increment-interval = 2s }\n"
        .formatted(to);
  }

  static String from(Path backup, Object until) {
    return "restore-from = \"%s\", restore-until = \"%s\", backup.folder = \"\""
        .formatted(backup, until);
  }

  static long lockToken(Relay app) {
    return app.await(
        "n3",
        it ->
            CoordinationService.get(it)
                .withLock("lock", ofSeconds(5), lock -> completedStage(lock.token())));
  }

  private static void link(Relay app, String from, LinkSettings settings) {
    app.sim.nodes().stream()
        .filter(to -> to != app.sim.node(from))
        .forEach(to -> app.sim.network().link(app.sim.node(from).id(), to.id(), settings));
  }

  @Test
  void backupUnderLoadHasNoEffectWithoutItsCause() {
    try (var app = new Relay(1, TWO_GROUPS)) {
      app.audit();
      var before = new TreeMap<Path, Long>();
      var load = app.runWhile(() -> before.size() < 4);
      while (before.size() < 4) {
        Path file = folder.resolve(before.size() + ".gz");
        long lap = app.lap;
        // From a distant node, the reads of two groups are several writes apart.
        String node = Relay.VOTERS.get(before.size() % 3);
        link(app, node, LOCAL_NETWORK.withLatency(Latency.fixed(ofMillis(20))));
        app.await(node, it -> JournalAdmin.get(it).backup(file));
        link(app, node, LOCAL_NETWORK);
        before.put(file, lap);
      }
      assertThat(app.await(load)).isPositive();

      before.forEach(
          (file, lap) -> {
            app.loseAll(from(file, "") + ", groups = 1");
            Instant lostAt = app.now();
            assertThat(app.audit()).isGreaterThanOrEqualTo(lap);
            assertThat(app.now())
                .as("no step waits for a timeout")
                .isBefore(lostAt.plusSeconds(30));
          });
    }
  }

  @Test
  void restoreReleasesLocksKeepsJobsAndRaisesTokensEachTime() {
    try (var app = new Relay(1, "")) {
      app.audit();
      var tokens = new ArrayList<>(List.of(lockToken(app)));
      app.await(
          "n1",
          it ->
              CoordinationService.get(it)
                  .jobQueue("mail", String.class)
                  .withDelay(ofSeconds(70))
                  .enqueue("welcome"));
      app.call(
          "n1",
          it ->
              CoordinationService.get(it)
                  .withLock("lock", ofSeconds(5), lock -> new CompletableFuture<>()));
      app.sim.runFor(ofSeconds(60));
      app.admin(it -> it.backup(folder.resolve("file")));

      for (int i = 0; i < 2; i++) {
        app.loseAll(from(folder.resolve("file"), ""));
        app.audit();
        tokens.add(lockToken(app));
        var job = new CompletableFuture<String>();
        app.sim
            .node("n2")
            .call(
                "work",
                it ->
                    CoordinationService.get(it)
                        .jobQueue("mail", String.class)
                        .process(attempt -> completedStage(job.complete(attempt.payload()))));
        app.sim.eventually(ofSeconds(20), "the rest of the job's delay passes", job::isDone);
      }

      assertThat(List.of(tokens, app.leaderTokens))
          .allSatisfy(
              it -> assertThat(it).hasSizeGreaterThan(2).isSorted().doesNotHaveDuplicates());
    }
  }

  @Test
  void folderIsRestoredToAChosenTimeAndSurvivesRestartsWithOneBase() throws IOException {
    String snapshots = "troupe.replicated-log.snapshot-every-entries = 25\n";
    try (var app = new Relay(1, continuous(folder) + snapshots)) {
      var laps = new TreeMap<Instant, Long>();
      for (String node : Relay.VOTERS) {
        app.audit();
        app.run(20);
        app.sim.runFor(ofSeconds(3));
        laps.put(app.now(), app.lap);
        app.run(5);
        app.sim.runFor(ofSeconds(3));
        app.sim.node(node).stop();
        app.sim.runFor(ofSeconds(15));
      }

      var periods = app.admin(it -> it.backupCoverage(folder)).periods();
      assertThat(BackupFolder.at(folder).orElseThrow().bases()).hasSize(1);
      assertThat(Instant.parse(periods.getLast().until())).isAfter(app.now().minusSeconds(15));
      try (var files = Files.walk(folder)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
              .isEqualTo("rw-------");
        }
      }
      app.loseAll(from(folder, ""));
      assertThat(app.audit()).isEqualTo(75);
      laps.forEach(
          (time, lap) -> {
            app.loseAll(from(folder, time));
            assertThat(app.audit()).isEqualTo(lap);
          });

      app.run(30);
      app.sim.nodes().forEach(SimulatedNode::crash);
      app.sim.nodes().forEach(SimulatedNode::restart);
      assertThat(app.audit()).as("a restart restores nothing").isEqualTo(100);
    }
  }

  @Test
  void backupThatWasAwayContinuesFromTheLogOnDisk() throws IOException {
    String shortLog =
        "troupe.replicated-log { snapshot-every-entries = 20, groups.cluster-journal-0.trailing-entries = 5 }";
    try (var app = new Relay(1, shortLog)) {
      for (String settings :
          List.of(
              continuous(folder),
              "troupe.cluster-journal.backup.folder = \"\"",
              continuous(folder))) {
        app.audit();
        app.sim.node("n1").configure(settings);
        app.sim.node("n1").stop();
        app.sim.runFor(ofSeconds(20));
        app.run(60);
        app.sim.runFor(ofSeconds(5));
      }

      assertThat(app.admin(it -> it.backupCoverage(folder)).periods())
          .as("around the gap")
          .hasSize(2);
      assertThat(BackupFolder.at(folder).orElseThrow().bases()).hasSize(1);
      app.loseAll(from(folder, ""));
      assertThat(app.audit()).isEqualTo(180);
    }
  }

  @Test
  void missingIncrementIsNamedAndOnlyEarlierTimesCanBeRestored() throws IOException {
    try (var app = new Relay(1, continuous(folder))) {
      app.audit();
      app.run(3);
      app.sim.runFor(ofSeconds(3));
      Instant early = app.now();
      app.sim.runFor(ofSeconds(10));
      app.loseAll("backup.folder = \"\"");
      var increments = BackupFolder.at(folder).orElseThrow().increments();
      var beforeLast = increments.get(increments.size() - 2);
      Path missing = beforeLast.file();
      app.audit();
      assertThatThrownBy(() -> app.admin(it -> it.restore(folder, early.plusSeconds(3600))))
          .hasMessageContaining("do not cover");
      assertThatThrownBy(() -> app.admin(it -> it.restore(folder, early.minusSeconds(3600))))
          .hasMessageContaining("no base is that old");
      assertThatThrownBy(() -> app.admin(it -> it.restore(missing)))
          .hasMessageContaining("only an increment");
      Files.delete(missing);

      assertThatThrownBy(() -> app.admin(it -> it.verifyBackup(folder)))
          .hasCauseInstanceOf(RejectedException.class)
          .hasMessageContaining("lacks the increment that ends at " + beforeLast.to().time());
      assertThatThrownBy(() -> app.admin(it -> it.restore(folder)))
          .hasMessageContaining("restore to a time until");
      app.await("n1", it -> Relay.keys(it).put("live", 1L));
      assertThatThrownBy(() -> app.admin(it -> it.restore(folder, early)))
          .hasMessageContaining("coordination of this cluster is not empty");
      app.await("n1", it -> Relay.keys(it).delete("live"));
      app.admin(it -> it.restore(folder, early));

      assertThat(app.audit()).isEqualTo(3);
      app.run(1);
      assertThat(app.audit()).isEqualTo(4);
    }
  }

  @Test
  void nodeThatKeepsRunningCannotWriteBeforeTheRestoreAndRestarts() throws IOException {
    try (var app = new Relay(1, "include required(classpath(\"troupe-failover.conf\"))")) {
      app.audit();
      app.run(3);
      app.admin(it -> it.backup(folder.resolve("file")));
      app.lose(List.of("n1", "n2"), "");
      app.lose(List.of("n3"), from(folder.resolve("late"), ""));

      var writes = new ArrayList<CompletableFuture<?>>();
      for (int i = 0; i < 100; i++) {
        for (String node : List.of("n1", "n4")) {
          writes.add(app.call(node, it -> Relay.states(it).upsertObject("early", 1, "", "")));
          writes.add(app.call(node, it -> Relay.keys(it).put("early", 1L)));
        }
        app.sim.runFor(ofMillis(400));
      }
      assertThat(writes).noneMatch(it -> it.state() == Future.State.SUCCESS);
      Files.move(folder.resolve("file"), folder.resolve("late"));

      assertThat(app.audit()).isEqualTo(3);
      assertThat(app.exits).contains("n4");
    }
  }

  @Test
  void nodeWithTheNewestFilesRestores() throws IOException {
    try (var app = new Relay(1, "")) {
      app.audit();
      for (String node : List.of("n1", "n3", "n2")) {
        app.run(1);
        app.admin(it -> it.backup(folder.resolve(node)));
      }

      Relay.VOTERS.forEach(node -> app.lose(List.of(node), from(folder.resolve(node), "")));
      app.lose(List.of("n4"), "");
      var leftover =
          app.sim.node("n1").disk().folder("troupe.cluster-journal.restore-cluster-journal-0");
      leftover.openForAppend("table").close();

      assertThat(app.audit()).isEqualTo(3);
      assertThat(leftover.list()).as("of an interrupted attempt on n1").isEmpty();
    }
  }

  @Test
  void offsetThatAQuietGroupIssuedAfterTheBackupIsRejected() {
    try (var app = new Relay(1, TWO_GROUPS)) {
      app.audit();
      IntStream.rangeClosed(1, 20)
          .forEach(i -> app.await("n1", it -> Relay.states(it).upsertObject("a", i, "", "")));
      app.run(1);
      Function<Offset, Offset> next =
          after ->
              app.await(
                  "n1",
                  it ->
                      Relay.states(it)
                          .currentChangesBySlices("", 512, 1023, after)
                          .map(change -> change.offset())
                          .runWith(Sink.last(), it));
      Offset kept = next.apply(Offset.noOffset());
      app.admin(it -> it.backup(folder.resolve("file")));
      app.run(1);
      Offset lost = next.apply(kept);

      app.loseAll(from(folder.resolve("file"), ""));
      app.audit();
      app.run(1);

      assertThat(next.apply(kept)).isNotEqualTo(lost);
      assertThatThrownBy(() -> next.apply(lost)).hasMessageContaining("unknown to this journal");
    }
  }

  /** Version 0.3 wrote the file, after seven laps. */
  @Test
  void backupOfFormatVersion4RestoresTheJournalAndRaisesTokens() {
    try (var app =
        new Relay(1, "troupe.cluster-journal.restore-from = src/test/backups/version-4.gz")) {
      app.awaitHealth();

      assertThat(app.await("n1", it -> Relay.states(it).getObject("d")).revision()).isEqualTo(7);
      assertThat(lockToken(app)).isGreaterThan(1L << 50);
    }
  }

  /** The folder has a base after three laps, and increments with four more. */
  @Test
  void backupOfFormatVersion5Restores() throws IOException {
    Path stored = Path.of("src/test/backups/version-5");
    try (var files = Files.walk(stored)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, folder.resolve(stored.relativize(file)));
      }
    }
    try (var app = new Relay(1, "troupe.cluster-journal { " + from(folder, "") + " }")) {
      assertThat(app.audit()).isEqualTo(7);
    }
  }

  /** The node that restores then also leads the groups that wait for their states. */
  @Test
  void singleNodeServesKeysSoonAfterItsRestore() throws IOException {
    Path base =
        Path.of(
            "src/test/backups/version-5/journal-8329691182210560048-000001-20250101T000017Z.gz");
    String settings =
        "include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1], troupe.cluster-journal { %s }";
    try (var sim =
        Simulation.seeded(1)
            .config(settings.formatted(from(base, "")))
            .nodes(1, node -> Behaviors.empty())
            .start()) {
      var lap = new CompletableFuture<Optional<Long>>();
      sim.runFor(ofSeconds(15));
      sim.node("n1")
          .call(
              "get",
              it -> Relay.keys(it).get("lap").thenAccept(read -> lap.complete(read.value())));
      sim.runFor(ofSeconds(1));

      assertThat(lap).isCompletedWithValue(Optional.of(3L));
    }
  }
}
