package dev.troupe.starter;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.backup.Verification;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The subject is the backup folder. A restore either refuses, or has every write that was
 * acknowledged before the point that it reports, and that point is the one asked for.
 */
@Tag("slow")
@Tag("sweep")
class BackupSwarmTest {
  @TempDir private static Path root;

  @SimulationTest(seeds = 2)
  void restoreReachesThePointAskedForOrRefuses(long seed) throws IOException {
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    var volumes =
        new BackupVolumes(Files.createTempDirectory(root, "seed"), random.nextInt(4) > 0, random);
    String settings =
        "troupe.cluster-journal.backup { increment-interval = 5s, interval = %ds, keep = %d }"
            .formatted(random.nextInt(10, 40), random.nextInt(1, 4));
    try (var app =
        new Relay(seed, settings, node -> "backup.folder = \"%s\"".formatted(volumes.of(node)))) {
      var run = new Run(app, volumes, random);
      boolean continues = run.untilRestored();
      while (continues && random.nextInt(4) == 0) {
        continues = run.untilRestored();
      }
      assertThat(app.leaderTokens).isSorted();
    }
  }

  /** One lap of the application, between the times at which it was sent and acknowledged. */
  private record Lap(Instant sent, Instant acknowledged) {}

  private static final class Run {
    /** Two seconds, and three times the distance of two points. */
    private static final Duration TOLERANCE = ofMillis(3500);

    private final Relay app;
    private final BackupVolumes volumes;
    private final Random random;
    private final List<Lap> laps = new ArrayList<>();
    private long firstLap;
    private long journal;

    Run(Relay app, BackupVolumes volumes, Random random) {
      this.app = app;
      this.volumes = volumes;
      this.random = random;
    }

    /** Returns whether the restored state is between two laps, so that more can follow. */
    boolean untilRestored() throws IOException {
      awaitBackups();
      journal = app.admin(JournalAdmin::status).journalId();
      firstLap = app.lap;
      laps.clear();
      var times = new ArrayList<Instant>();
      volumes.sync(1);
      for (int faults = random.nextInt(1, 4); faults > 0; faults--) {
        trade(random.nextInt(1, 8));
        volumes.sync(List.of(0.0, 0.8, 1.0, 1.0).get(random.nextInt(4)));
        Instant began = app.now();
        fault();
        times.add(
            began.plusMillis(random.nextLong(1 + Duration.between(began, app.now()).toMillis())));
      }
      trade(random.nextInt(1, 15));
      times.add(laps.get(random.nextInt(laps.size())).acknowledged());
      Instant any = times.get(random.nextInt(times.size()));
      app.sim.nodes().forEach(SimulatedNode::crash);
      volumes.sync(1);
      selectFromCopiesThatLackOneFile();
      if (!restore(Optional.of(any).filter(it -> random.nextBoolean()), download())) {
        for (Path file : volumes.beginDownload()) {
          volumes.download(file);
        }
        var periods = Verification.of(path(), step -> {}).periods();
        var last = Optional.of(periods.getLast().until());
        assertThat(restore(last, List.of())).as("the restore of the last verified point").isTrue();
      }
      return app.await("n4", it -> Relay.states(it).getObject("d")).revision() == app.lap;
    }

    private Path path() {
      return volumes.download.resolve("journal-" + journal);
    }

    private void awaitBackups() throws IOException {
      app.awaitStatus(it -> it.lastBackup().isPresent());
      volumes.copyMarkers();
      app.awaitHealth();
    }

    private void trade(int seconds) {
      for (int i = 0; i < 2 * seconds; i++) {
        Instant sent = app.now();
        app.run(1);
        laps.add(new Lap(sent, app.now()));
        app.sim.runFor(ofMillis(random.nextInt(1000)));
      }
    }

    private void fault() throws IOException {
      var voter = app.sim.node(Relay.VOTERS.get(random.nextInt(4) % 3));
      switch (random.nextInt(13)) {
        case 0, 1 -> {
          volumes.unmount();
          trade(random.nextInt(2, 20));
          volumes.remount();
        }
        case 2, 3 -> {
          volumes.replace();
          trade(random.nextInt(1, 5));
          app.admin(JournalAdmin::resetBackups);
          app.sim.runFor(ofSeconds(3));
          awaitBackups();
        }
        case 4, 5 -> volumes.deleteAnyFile();
        case 6, 7 -> {
          restart(voter, "reserve = 1EiB");
          trade(random.nextInt(1, 5));
          restart(voter, "reserve = 0");
        }
        case 8, 9 -> {
          voter.crash();
          voter.restart();
          awaitQuorum();
        }
        case 10, 11 -> restart(voter, "");
        default -> {
          app.sim.runFor(ofSeconds(1)); // so that the survivor has every acknowledged write
          app.lose(List.of("n1", "n3"), "");
          app.sim.runFor(ofSeconds(45));
          app.admin(it -> it.forceNewCluster(List.of("n1", "n3"), false));
          awaitQuorum();
        }
      }
    }

    private void restart(SimulatedNode node, String backupSettings) {
      node.configure("troupe.cluster-journal.backup { %s }".formatted(backupSettings));
      node.stop();
      app.sim.eventually(Relay.TIMEOUT, "the exit", () -> !node.isUp());
      awaitQuorum();
    }

    private void awaitQuorum() {
      app.sim.runFor(ofSeconds(3));
      app.awaitStatus(it -> app.sim.cluster().isWhole() && it.toleratedFailures() == 1);
    }

    /** A run can afford one restore, but the selection of its point for many copies. */
    private void selectFromCopiesThatLackOneFile() throws IOException {
      List<Path> files = volumes.beginDownload();
      for (Path file : files) {
        volumes.download(file);
      }
      for (Path absent : files) {
        volumes.undoDownload(absent);
        Optional<Instant> newest = selected(Optional.empty());
        if (newest.isPresent()) {
          assertThat(newest.get()).as("the newest without " + absent).isEqualTo(newestInCopy());
        }
        Instant time = laps.get(random.nextInt(laps.size())).acknowledged();
        selected(Optional.of(time))
            .ifPresent(
                it ->
                    assertThat(it).as("without " + absent).isBetween(time.minus(TOLERANCE), time));
        volumes.download(absent);
      }
    }

    private Optional<Instant> selected(Optional<Instant> time) throws IOException {
      try {
        return Chain.select(path(), time).target().map(Point::time);
      } catch (IllegalArgumentException refused) {
        return Optional.empty();
      }
    }

    /**
     * Downloads all files, most, or a part of one. Returns those that arrive during the restore.
     */
    private List<Path> download() throws IOException {
      List<Path> files = volumes.beginDownload();
      var bases =
          files.stream()
              .filter(it -> it.getFileName().toString().matches("journal-" + journal + ".*gz"))
              .sorted()
              .toList();
      Path victim =
          random.nextBoolean() && !bases.isEmpty()
              ? bases.getLast()
              : files.get(random.nextInt(files.size()));
      int kind = random.nextInt(4);
      if (kind == 0) {
        return files;
      }
      for (Path file : files) {
        if (!file.equals(victim) || kind == 1) {
          volumes.download(file);
        } else if (kind == 2) {
          volumes.downloadPartOf(file);
        }
      }
      return List.of();
    }

    /** Returns false if the restore was refused. */
    private boolean restore(Optional<Instant> time, List<Path> late) throws IOException {
      app.loseAll(
          "restore-from = \"%s\", restore-to = \"%s\""
              .formatted(path(), time.map(Instant::toString).orElse("")));
      int slowest = random.nextInt(1 + late.size());
      for (Path file : late) {
        // Any longer, and a folder without a named time counts as complete.
        boolean stalls = late.indexOf(file) == slowest;
        app.sim.runFor(stalls ? ofSeconds(random.nextInt(5, 28)) : ofMillis(random.nextInt(1000)));
        volumes.download(file);
      }
      Duration deadline = app.sim.time().plusSeconds(time.isPresent() ? 15 : 40);
      while (!app.admin(JournalAdmin::readiness).healthy()) {
        if (app.sim.time().compareTo(deadline) > 0) {
          assertThat(app.admin(JournalAdmin::status).problems().toString()).contains("held back");
          return false;
        }
        app.sim.runFor(ofSeconds(1));
      }
      check(time);
      return true;
    }

    private void check(Optional<Instant> time) throws IOException {
      app.sim.runFor(ofSeconds(2));
      var status = app.admin(it -> completedStage(it.backupStatus()));
      Instant point = Instant.parse(status.restoredTo().orElseThrow());
      assertThat(status.paused()).isEqualTo(time.isPresent());
      if (time.isPresent()) {
        assertThat(point).isBetween(time.get().minus(TOLERANCE), time.get());
        app.admin(JournalAdmin::promote);
      } else {
        assertThat(point).as("the newest point in the copy").isEqualTo(newestInCopy());
      }
      awaitBackups();
      long required =
          laps.stream().filter(it -> it.acknowledged().isBefore(point)).count() + firstLap;
      long allowed =
          laps.stream().filter(it -> it.sent().isBefore(point.plusMillis(100))).count() + firstLap;
      assertThat(app.audit()).as("the lap at " + point).isBetween(required, allowed);
    }

    /** Goes by the clock, which is right here, and not by the order that a restore uses. */
    private Instant newestInCopy() throws IOException {
      var folder = new BackupFolder(volumes.download, journal);
      return Stream.concat(
              folder.bases().stream().map(it -> it.at().time()),
              folder.increments().stream().map(it -> it.to().time()))
          .max(Instant::compareTo)
          .orElseThrow();
    }
  }
}
