package dev.troupe.starter;

import static dev.troupe.starter.RestoreTest.continuous;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.backup.Verification;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.disk.DiskImage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which point is the newest after a start from older snapshots of the volumes, or a wrong clock.
 */
@Tag("slow")
@Tag("sweep")
class VolumeRollbackTest {
  private static final String NO_BACKUPS = "troupe.cluster-journal.backup.folder = \"\"";

  @TempDir private Path root;

  private static Map<String, DiskImage> snapshot(Relay app) {
    app.sim.runFor(ofSeconds(5));
    var images = new TreeMap<String, DiskImage>();
    app.sim.nodes().forEach(it -> images.put(it.id().name(), it.disk().backup()));
    return images;
  }

  private static void startFrom(Relay app, Map<String, DiskImage> images) {
    app.sim.nodes().forEach(SimulatedNode::crash);
    images.forEach((node, image) -> app.sim.node(node).disk().restore(image));
    app.sim.nodes().forEach(SimulatedNode::restart);
    app.audit();
  }

  private static void runAndBackUp(Relay app, int laps) {
    app.run(laps);
    app.sim.runFor(ofSeconds(6));
  }

  private static void assertNewestPointIsRecent(Relay app, Path folder) throws IOException {
    Instant newest = Chain.select(folder, Optional.empty()).target().orElseThrow().time();
    assertThat(newest).isAfter(app.now().minusSeconds(5));
    assertThat(Verification.of(folder, step -> {}).intact().periods().getLast().until())
        .isEqualTo(newest);
  }

  private static boolean hasReportedARollback(Relay app) {
    return Relay.VOTERS.stream()
        .map(
            node ->
                app.await(
                    node,
                    it -> completedStage(Monitoring.get(it).meters().positive("troupe.events"))))
        .flatMap(List::stream)
        .anyMatch(it -> it.tagValues.contains("volumes-rolled-back"));
  }

  /** Returns the newest tokens of a lock, a leader and the journal. */
  private static List<Long> tokens(Relay app) {
    long journal = app.await("n4", it -> JournalRuntime.in(it).catalog()).lastToken();
    return List.of(RestoreTest.lockToken(app), app.leaderTokens.getLast(), journal);
  }

  private static void assertRestoresLastLap(Relay app, Path folder) throws IOException {
    long lap = app.lap;
    assertNewestPointIsRecent(app, folder);
    Instant newest = Chain.select(folder, Optional.empty()).target().orElseThrow().time();
    app.loseAll(RestoreTest.from(folder, newest));
    assertThat(app.audit()).isEqualTo(lap);
  }

  @Test
  void pointsHaveTheClustersTimeIfTheWritersClockIsWrong() throws IOException {
    String backups = "backup { folder = \"%s\", increment-interval = 2s }".formatted(root);
    try (var app = new Relay(1, "", node -> node.equals("n2") ? backups : "")) {
      app.audit();
      app.sim.node("n2").clocks().jump(ofSeconds(-40));
      runAndBackUp(app, 2);
      assertNewestPointIsRecent(app, root);
    }
  }

  @Test
  void writesAfterEachRollbackAreTheNewest() throws IOException {
    try (var app = new Relay(1, continuous(root))) {
      app.audit();
      var images = snapshot(app);
      runAndBackUp(app, 30);
      assertThat(hasReportedARollback(app)).isFalse();
      for (int laps : List.of(15, 2)) {
        startFrom(app, images);
        runAndBackUp(app, laps);
        assertNewestPointIsRecent(app, root);
        assertThat(hasReportedARollback(app)).isTrue();
      }

      assertRestoresLastLap(app, root);
    }
  }

  @Test
  void nextWriterAndForcedNewClusterRankAboveARollback() throws IOException {
    try (var app = new Relay(1, continuous(root))) {
      app.audit();
      var images = snapshot(app);
      runAndBackUp(app, 30);
      startFrom(app, images);
      runAndBackUp(app, 1);

      app.sim.node("n1").stop();
      app.sim.runFor(ofSeconds(10));
      assertNewestPointIsRecent(app, root);
      assertThat(BackupFolder.at(root).orElseThrow().bases())
          .as("the next writer continues the chain")
          .hasSize(2);

      app.lose(List.of("n1", "n3"), "");
      app.sim.runFor(ofSeconds(45));
      app.admin(it -> it.forceNewCluster(List.of("n1", "n3"), false));
      app.sim.runFor(ofSeconds(15));
      assertNewestPointIsRecent(app, root);

      List<Long> forced = tokens(app);
      app.sim.nodes().forEach(it -> it.clocks().jump(Duration.ofDays(365)));
      startFrom(app, images);
      assertThat(tokens(app))
          .as("the replaced cluster stays fenced")
          .zipSatisfy(forced, (own, other) -> assertThat(own).isLessThan(other));
    }
  }

  @Test
  void writerOutranksAbandonedPointsInTheFolderOfAnotherNode() throws IOException {
    var volumes = new BackupVolumes(root, false, new Random(1));
    String ofN2 = "backup { folder = \"%s\", increment-interval = 2s }".formatted(volumes.of("n2"));
    try (var app = new Relay(1, "", node -> node.equals("n2") ? ofN2 : "")) {
      app.audit();
      var images = snapshot(app);
      runAndBackUp(app, 40);
      volumes.copyMarkers();

      app.sim.node("n2").configure(NO_BACKUPS);
      app.sim.node("n1").configure(continuous(volumes.of("n1")));
      startFrom(app, images);
      app.sim.node("n2").configure(continuous(volumes.of("n2")));
      app.sim.node("n2").stop();
      app.sim.runFor(ofSeconds(10));
      app.audit();
      runAndBackUp(app, 2);

      volumes.sync(1);
      for (Path file : volumes.beginDownload()) {
        volumes.download(file);
      }
      assertNewestPointIsRecent(app, volumes.download);
    }
  }

  @Test
  void logThatReusesTheIndexesAndTermsOfAbandonedPointsDoesNotContinueThem() throws IOException {
    try (var app = new Relay(1, continuous(root))) {
      app.audit();
      var images = snapshot(app);
      startFrom(app, images);
      app.await("n1", it -> Relay.states(it).upsertObject("abandoned", 1, "", ""));
      runAndBackUp(app, 2);

      app.sim.nodes().forEach(it -> it.configure(NO_BACKUPS));
      startFrom(app, images);
      app.run(40);
      app.sim.node("n4").configure(continuous(root));
      app.sim.node("n4").stop();
      app.sim.runFor(ofSeconds(12));

      assertRestoresLastLap(app, root);
      assertThat(app.await("n1", it -> Relay.states(it).getObject("abandoned")).value()).isEmpty();
    }
  }
}
