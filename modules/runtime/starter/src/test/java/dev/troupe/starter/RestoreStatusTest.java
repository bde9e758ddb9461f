package dev.troupe.starter;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.simulation.SimulatedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the status reports when the settings ask for a restore that does not happen. */
@Tag("slow")
@Tag("sweep")
class RestoreStatusTest {
  @TempDir private Path root;

  private static void restart(Relay app, String node, String settings) {
    app.sim.node(node).crash();
    app.sim.node(node).configure("troupe.cluster-journal { %s }".formatted(settings));
    app.sim.node(node).restart();
  }

  private static String problems(Relay app) {
    return app.admin(JournalAdmin::status).problems().toString();
  }

  @Test
  void restoreThatIsBlockedByAnOldDiskSaysToEmptyAllNodesTogether() {
    String remedy = "stop all nodes, empty the folders of all of them";
    try (var app = new Relay(1, "")) {
      app.audit();
      app.run(3);
      app.admin(it -> it.backup(root.resolve("file")));
      String settings = RestoreTest.from(root.resolve("file"), "");

      app.lose(List.of("n2", "n3", "n4"), settings);
      restart(app, "n1", settings);
      app.sim.runFor(ofSeconds(30));
      String first = problems(app);
      app.lose(List.of("n1"), settings);
      app.sim.runFor(ofSeconds(30));
      assertThat(List.of(first, problems(app))).allMatch(it -> it.contains(remedy));

      app.loseAll(settings);
      app.awaitStatus(
          it -> {
            assertThat(it.problems().toString()).doesNotContain(remedy);
            return it.problems().isEmpty();
          });
      assertThat(app.audit()).isEqualTo(3);
    }
  }

  @Test
  void otherTimeOnARestoredJournalIsAProblemButTheSameTimeIsNot() throws IOException {
    String slow = "troupe.cluster-journal.backup.increment-interval = 40s";
    try (var app = new Relay(1, RestoreTest.continuous(root) + slow)) {
      app.audit();
      app.awaitStatus(it -> it.lastBackup().isPresent());
      app.sim.runFor(ofSeconds(14));
      app.sim.nodes().forEach(SimulatedNode::stop);
      app.sim.eventually(Relay.TIMEOUT, "an exit", () -> !app.exits.isEmpty());
      Instant base = BackupFolder.at(root).orElseThrow().bases().getFirst().at().time();
      Instant betweenPoints = base.plusMillis(3500);
      app.loseAll(RestoreTest.from(root, betweenPoints) + ", backup.increment-interval = 2s");
      app.audit();

      for (Instant other : List.of(base.minusSeconds(1), base.plusSeconds(5))) {
        restart(app, "n1", RestoreTest.from(root, other));
        String problem = "restore-until = %s was not restored".formatted(other);
        app.awaitStatus(it -> it.problems().toString().contains(problem));
      }
      restart(app, "n1", RestoreTest.from(root, betweenPoints));
      restart(app, "n4", RestoreTest.from(root.resolve("deleted"), base.plusSeconds(1)));
      app.awaitHealth();
      app.sim.runFor(ofSeconds(3));
      assertThat(problems(app)).isEqualTo("[]");
    }
  }

  @Test
  void nodesAreNotReadyAndNothingDrasticIsAdvisedWhileGroupsAreRestored() {
    try (var app = new Relay(1, "")) {
      app.audit();
      app.run(3);
      app.admin(it -> it.backup(root.resolve("file")));
      app.loseAll(RestoreTest.from(root.resolve("file"), ""));

      var problems = new TreeSet<String>();
      var ready = new TreeSet<String>();
      var readyTooEarly = new TreeSet<String>();
      app.sim.eventually(Relay.TIMEOUT, "a cluster", app.sim.cluster()::isWhole);
      for (int i = 0; i < 100; i++) {
        for (String node : List.of("n1", "n4")) {
          if (app.await(node, it -> JournalAdmin.get(it).readiness()).healthy()) {
            ready.add(node);
          }
        }
        var now = app.admin(JournalAdmin::status).problems();
        problems.addAll(now);
        now.stream().filter(it -> !ready.isEmpty()).forEach(readyTooEarly::add);
        app.sim.runFor(ofMillis(100));
      }

      assertSoftly(
          softly -> {
            softly.assertThat(ready).hasSize(2);
            softly.assertThat(readyTooEarly).isEmpty();
            softly
                .assertThat(problems)
                .noneMatch(it -> it.contains("force-new-cluster") || it.contains("replace"));
          });
    }
  }
}
