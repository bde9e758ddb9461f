package dev.troupe.starter;

import static dev.troupe.starter.RestoreTest.continuous;
import static dev.troupe.starter.RestoreTest.from;
import static dev.troupe.starter.RestoreTest.lockToken;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A continuous backup through failures and operations. */
@Tag("slow")
@Tag("sweep")
class ContinuousBackupTest {
  @TempDir private Path folder;

  record Lines(List<String> all) {}

  record Append(String line) implements RecordMachine.Command<Lines, Integer> {
    @Override
    public RecordMachine.Result<Lines, Integer> applyTo(Lines state) {
      var all = Stream.concat(state.all().stream(), Stream.of(line)).toList();
      return new RecordMachine.Result<>(new Lines(all), all.size());
    }
  }

  private static RecordMachine<Lines> extra(ActorSystem<?> system) {
    return Consensus.get(system).stateMachine("extra", new Lines(List.of()), Append.class);
  }

  private static void startExtra(Relay app) {
    app.sim.nodes().forEach(node -> node.call("start", ContinuousBackupTest::extra));
    app.sim.runFor(ofSeconds(5));
  }

  private static void awaitCoverage(Relay app, Path backups) {
    Instant now = app.now();
    app.sim.runFor(ofSeconds(5));
    app.awaitStatus(
        status ->
            Instant.parse(app.admin(it -> it.backupCoverage(backups)).periods().getLast().until())
                .isAfter(now));
  }

  @Test
  void backupContinuesThroughAPartitionASplitAResizeAndADeletedGroup() {
    try (var app = new Relay(1, continuous(folder))) {
      app.audit();
      app.run(3);
      awaitCoverage(app, folder);
      var ids = app.sim.nodes().stream().map(it -> it.id()).toList();
      app.sim.network().partition(ids.subList(0, 1), ids.subList(1, 4));
      app.sim.runFor(ofSeconds(30));
      app.sim.network().healAll();
      app.audit();
      startExtra(app);
      app.await("n1", it -> extra(it).submit(new Append("deleted")));
      awaitCoverage(app, folder);
      for (var node : app.sim.nodes()) {
        app.run(1);
        node.configure("troupe.cluster-journal.groups = 2");
        node.stop();
        app.sim.runFor(ofSeconds(10));
      }
      app.sim.runFor(ofSeconds(30)); // until then, a node might still start the group
      app.admin(it -> it.deleteGroup("extra"));
      app.awaitStatus(it -> it.groups().toString().contains("cluster-journal-1"));
      app.audit();
      startExtra(app);
      for (int i = 0; i < 10; i++) {
        app.await("n1", it -> extra(it).submit(new Append("x".repeat(30_000))));
      }
      app.admin(it -> it.resize(List.of("n3"), 1, Relay.TIMEOUT));
      app.run(3);
      awaitCoverage(app, folder);
      app.loseAll(from(folder, ""));
      assertThat(app.audit()).isEqualTo(10);
      startExtra(app);
      int lines = app.await("n1", it -> extra(it).submit(new Append("")));
      assertThat(lines).isEqualTo(11);
    }
  }

  @Test
  void journalOfLevel2IsRestoredForcedAndRestoredAgainWithRisingTokens() {
    Path first = folder.resolve("first");
    Path second = folder.resolve("second");
    String level = "troupe.replicated-log.max-feature-level = ";
    try (var app = new Relay(1, continuous(first) + level + 2)) {
      app.audit();
      app.run(3);
      var tokens = new ArrayList<>(List.of(lockToken(app)));
      awaitCoverage(app, first);
      app.sim.nodes().forEach(it -> it.configure(level + 3));
      app.loseAll(from(first, "") + ", backup.folder = \"%s\"".formatted(second));
      assertThat(app.audit()).isEqualTo(3);
      app.run(3);
      tokens.add(lockToken(app));
      awaitCoverage(app, second);

      app.lose(List.of("n1", "n3"), "");
      app.sim.runFor(ofSeconds(45));
      app.admin(it -> it.forceNewCluster(List.of("n1", "n3"), false));
      app.admin(it -> it.resize(Relay.VOTERS, 3, Relay.TIMEOUT));
      assertThat(app.audit()).isEqualTo(6);
      app.run(3);
      tokens.add(lockToken(app));
      awaitCoverage(app, second);

      app.loseAll(from(second, ""));
      assertThat(app.audit()).isEqualTo(9);
      tokens.add(lockToken(app));
      assertThat(List.of(tokens, app.leaderTokens))
          .allSatisfy(it -> assertThat(it).isSorted().doesNotHaveDuplicates());
    }
  }

  @Test
  void tokensRiseIfTheSameFileIsRestoredAgainAfterAForcedNewCluster() {
    try (var app = new Relay(1, "")) {
      app.audit();
      app.admin(it -> it.backup(folder.resolve("file")));
      app.loseAll(from(folder.resolve("file"), ""));
      app.audit();
      var tokens = new ArrayList<>(List.of(lockToken(app)));
      app.sim.runFor(ofSeconds(1)); // until the survivor has the lock's release
      app.lose(List.of("n1", "n3"), "");
      app.sim.runFor(ofSeconds(45));
      app.admin(it -> it.forceNewCluster(List.of("n1", "n3"), false));
      app.audit();
      tokens.add(lockToken(app));

      app.loseAll("");
      app.audit();
      tokens.add(lockToken(app));
      assertThat(List.of(tokens, app.leaderTokens))
          .allSatisfy(it -> assertThat(it).isSorted().doesNotHaveDuplicates());
    }
  }

  @Test
  void deletedIncrementsAreReplacedByABase() throws IOException {
    try (var app = new Relay(1, continuous(folder))) {
      app.audit();
      app.sim.runFor(ofSeconds(10));
      for (var increment : BackupFolder.at(folder).orElseThrow().increments()) {
        Files.delete(increment.file());
      }
      app.run(3);
      app.sim.runFor(ofSeconds(10));
      app.loseAll(from(folder, ""));
      assertThat(app.audit()).isEqualTo(3);
    }
  }
}
