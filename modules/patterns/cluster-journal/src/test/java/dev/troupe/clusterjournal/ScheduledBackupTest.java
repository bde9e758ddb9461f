package dev.troupe.clusterjournal;

import static dev.troupe.clusterjournal.OperatedJournal.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.backup.BackupReport;
import dev.troupe.clusterjournal.protocol.Admin.ReadUse;
import dev.troupe.clusterjournal.protocol.Admin.Use;
import dev.troupe.clusterjournal.replica.NodeInfo.StoredBackup;
import dev.troupe.clusterjournal.replica.NodeInfo.Task;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("sweep")
class ScheduledBackupTest {

  @TempDir private static Path folders;

  private static String schedule(Path folder) {
    return "troupe.cluster-journal.backup { folder = \"%s\", interval = 10s, increment-interval = 2s, keep = 2, reserve = 0 }"
        .formatted(folder);
  }

  private static List<Path> files(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(it -> it.toString().endsWith(".gz")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JournalStatus.ScheduledBackup awaitBackup(OperatedJournal cluster, int count) {
    var seen = new TreeSet<String>();
    var status =
        cluster.awaitStatus(
            it -> {
              it.lastBackup().ifPresent(base -> seen.add(base.file()));
              return seen.size() == count;
            });
    cluster.sim.runFor(Duration.ofSeconds(1));
    return status.lastBackup().orElseThrow();
  }

  @Test
  void oneBaseIsTakenPerIntervalAndOnlyThisJournalsOldestAreDeleted() throws IOException {
    Path folder = Files.createDirectory(folders.resolve("schedule"));
    Path foreign = Files.writeString(folder.resolve("journal-7-000001-20200101T000000Z.gz"), "x");
    try (var cluster = new OperatedJournal(1, schedule(folder))) {
      String oldest = awaitBackup(cluster, 1).file();
      Duration first = cluster.sim.time();
      var acknowledged = cluster.acknowledged().values().stream().mapToLong(it -> it).sum();
      Path third = Path.of(awaitBackup(cluster, 3).file());
      assertThat(cluster.sim.time().minus(first).toSeconds()).isBetween(19L, 24L);
      assertThat(files(folder))
          .hasSize(3)
          .contains(foreign, third)
          .noneMatch(it -> it.toString().equals(oldest));
      assertThat(cluster.admin(it -> it.verifyBackup(third)).events()).isGreaterThan(acknowledged);
    }
  }

  @Test
  void fullDiskIsReportedKeepsItsBackupsAndAnotherNodeTakesOver() throws IOException {
    Path folder = Files.createDirectory(folders.resolve("full"));
    Path own = folder.resolve("n1");
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.journal.restart("n1", schedule(own));
      awaitBackup(cluster, 2);
      var good = files(own);
      cluster.journal.restart(
          "n1", schedule(own) + "\ntroupe.cluster-journal.backup.reserve = 1EiB");
      cluster.awaitStatus(
          it -> it.problems().toString().matches(".*node-n1 failed: the disk of .* is full.*"));

      cluster.journal.restart("n2", schedule(folder.resolve("n2")));
      cluster.awaitStatus(it -> it.problems().toString().contains("not the repository in use"));
      try (var markers = Files.newDirectoryStream(own, "*-repository-*")) {
        for (Path marker : markers) {
          Files.copy(
              marker, Files.createDirectories(folder.resolve("n2")).resolve(marker.getFileName()));
        }
      }
      cluster.awaitStatus(it -> it.lastBackup().toString().contains("node=node-n2"));
      assertThat(cluster.status().problems()).anyMatch(it -> it.contains("is full"));
      assertThat(files(own)).hasSize(2).isEqualTo(good);
      cluster.audit();
    }
  }

  /** A real folder that hangs would block the simulation, so n1 gets a listing that does. */
  @Test
  void hungFolderOccupiesOneThreadIsReportedAndAnotherNodeTakesOver() throws IOException {
    Path folder = Files.createDirectory(folders.resolve("hung"));
    var listings = new ArrayList<CompletableFuture<Optional<StoredBackup>>>();
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.awaitWrites();
      cluster.pauseLoad();
      var stuck = new Task(true, 0, Optional.empty());
      Supplier<CompletionStage<Optional<StoredBackup>>> hanging =
          () -> {
            listings.add(new CompletableFuture<>());
            return listings.getLast();
          };
      cluster
          .sim
          .node("n1")
          .call(
              "hang",
              on -> {
                var groups = JournalRuntime.in(on);
                var report = new BackupReport(on, groups.node().monotonic(), () -> stuck, hanging);
                groups.local().reportBackups(report::get);
              });
      cluster.journal.restart("n2", schedule(folder));

      assertThat(awaitBackup(cluster, 1).node()).isEqualTo("node-n2");
      assertThat(listings).hasSize(1);
      assertThat(cluster.status().problems())
          .singleElement()
          .asString()
          .contains("node-n1", "check its mount");
      listings.getFirst().complete(Optional.empty());
      assertThat(cluster.status().problems()).isEmpty();
    }
  }

  @Test
  void failureOfANodeThatStoodInIsClearedAfterTheFirstNodeReturns() throws IOException {
    Path folder = Files.createDirectory(folders.resolve("stand-in"));
    Path notAFolder = Files.createFile(folder.resolve("n2"));
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.journal.restart("n2", schedule(notAFolder));
      cluster.awaitStatus(it -> it.problems().toString().contains("on node-n2 failed"));
      cluster.journal.restart("n1", schedule(folder.resolve("n1")));
      awaitBackup(cluster, 1);

      Files.delete(notAFolder);
      Files.createSymbolicLink(notAFolder, folder.resolve("n1"));
      cluster.awaitStatus(it -> it.problems().isEmpty());
    }
  }

  @Test
  void damagedFilesAndJournalsWithDataAreRejected() throws IOException {
    Path folder = Files.createDirectory(folders.resolve("damaged"));
    try (var cluster = new OperatedJournal(1, "troupe.cluster-journal.backup.reserve = 0")) {
      cluster.audit();
      Path file = folder.resolve("backup");
      var backup = cluster.admin(it -> it.backup(file));
      assertThat(backup.ids()).isEqualTo(4);
      var verified = cluster.admin(it -> it.verifyBackup(file));
      assertThat(verified).isEqualTo(backup);

      byte[] bytes = Files.readAllBytes(file);
      byte[] flipped = bytes.clone();
      flipped[bytes.length - 6] ^= 1; // in the checksum
      for (byte[] bad : List.of(flipped, Arrays.copyOf(bytes, bytes.length - 1), new byte[0])) {
        Path copy = Files.write(folder.resolve("copy"), bad);
        assertThat(cluster.failure(it -> it.verifyBackup(copy)))
            .isInstanceOf(RejectedException.class)
            .hasMessageContaining("not a complete backup");
      }
      assertThat(
              List.of(
                  cluster.failure(it -> it.verifyBackup(folder.resolve("missing"))),
                  cluster.failure(it -> it.backup(file)),
                  cluster.failure(it -> it.backup(folder.resolve("missing/backup"))),
                  cluster.failure(it -> it.restore(file))))
          .hasOnlyElementsOfType(RejectedException.class);
      assertThat(file).hasBinaryContent(bytes);
    }
  }

  @SimulationTest(seeds = 1)
  void restoreFromHoldsActorsBackUntilTheFileIsRestoredAndOnlyOnce(long seed) throws IOException {
    Path folder = Files.createDirectory(folders.resolve("restore-" + seed));
    String settings = "troupe.cluster-journal { groups = 2, backup.reserve = 0 }";
    try (var cluster = new OperatedJournal(seed, settings)) {
      cluster.audit();
      cluster.sim.runFor(Duration.ofSeconds(20));
      var backedUp = cluster.acknowledged();
      Path backup = folder.resolve("backup-" + seed);
      cluster.admin(it -> it.backup(backup));

      Path file = folder.resolve("restore-" + seed);
      cluster.rebuild("troupe.cluster-journal.restore-from = \"%s\"".formatted(file));
      cluster.rewindTo(backedUp);
      cluster.awaitStatus(it -> it.problems().toString().contains("has no such file"));
      Files.writeString(file, "damaged");
      cluster.awaitStatus(it -> it.problems().toString().contains("not a complete backup"));
      assertThat(cluster.admin(JournalAdmin::readiness).reason()).contains("held back");
      assertThat(cluster.acknowledged()).isEqualTo(backedUp);

      Files.write(file, Files.readAllBytes(backup));
      awaitRestoring(cluster);
      restartAll(cluster);
      cluster.audit();

      restartAll(cluster);
      cluster.audit();
      Files.delete(file);
      restartAll(cluster);
      cluster.audit();
      assertThat(cluster.awaitRedundancy(3).problems()).isEmpty();
    }
  }

  @SimulationTest(seeds = 1)
  void restoreReducesTheNumberOfGroups(long seed) {
    String settings = "troupe.cluster-journal { groups = 4, backup.reserve = 0 }";
    try (var cluster = new OperatedJournal(seed, settings)) {
      cluster.audit();
      cluster.pauseLoad();
      Path file = folders.resolve("four-groups-" + seed);
      cluster.admin(it -> it.backup(file));
      cluster.rebuild(
          "troupe.cluster-journal { groups = 1, restore-from = \"%s\" }".formatted(file));
      cluster.resumeLoad();
      cluster.audit();
      assertThat(cluster.awaitRedundancy(3).groups()).hasSize(1);
    }
  }

  /** Runs until a restore has begun in the first group, and not ended. */
  private static void awaitRestoring(OperatedJournal cluster) {
    Duration deadline = cluster.sim.time().plus(TIMEOUT);
    while (!cluster
        .journal
        .await("n3", on -> JournalRuntime.in(on).read(0, new ReadUse()))
        .equals(new Use(true, true))) {
      assertThat(cluster.sim.time()).isLessThan(deadline);
    }
  }

  private static void restartAll(OperatedJournal cluster) {
    cluster.sim.nodes().forEach(node -> node.crash());
    cluster.sim.nodes().forEach(node -> node.restart());
    cluster.startLoad();
  }
}
