package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.log.storage.ChecksummedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the status reports, and what still works, when disks fill up or maintenance fails. */
@Tag("slow")
@Tag("sweep")
class DegradedJournalTest {
  private static final String RESERVE =
      "troupe.cluster-journal.reserve = 1MiB, troupe.journal { reserve = 0, segment-size = 64KiB }";

  private static void awaitProblem(OperatedJournal cluster, String text) {
    cluster.awaitStatus(status -> status.problems().stream().anyMatch(it -> it.contains(text)));
  }

  private static void leaveFree(OperatedJournal cluster, long bytes, String... nodes) {
    for (String node : nodes) {
      var disk = cluster.sim.node(node).disk();
      disk.settings(disk.settings().withCapacity(disk.usedBytes() + bytes));
    }
  }

  /** Saves a durable state of 30 kB, and returns the failure or null. */
  private static Throwable save(OperatedJournal cluster, int id) {
    return cluster.journal.await(
        "app",
        on ->
            SwarmStates.store(on)
                .upsertObject("s" + id, 1, "x".repeat(30_000), "")
                .handle((done, failure) -> failure));
  }

  @Test
  void disksWithoutRoomForACompactionAreReportedButAcceptWrites() {
    try (var cluster = new OperatedJournal(1, RESERVE)) {
      cluster.audit();
      cluster.pauseLoad();
      IntStream.range(0, 130).forEach(id -> assertThat(save(cluster, id)).isNull());
      cluster.sim.runFor(Duration.ofSeconds(20));
      leaveFree(cluster, 3 << 20, "n1", "n2", "n3");
      for (int id = 130; id < 145; id++) {
        cluster.sim.runFor(Duration.ofSeconds(1));
        assertThat(save(cluster, id)).isNull();
      }
      assertThat(cluster.status().problems()).hasSize(3).allMatch(it -> it.contains("filling up"));
    }
  }

  @Test
  void nearlyFullDisksRejectWritesUntilDeletionsHaveFreedSpace() {
    try (var cluster = new OperatedJournal(1, RESERVE)) {
      cluster.audit();
      cluster.pauseLoad();
      leaveFree(cluster, 5 << 20, "n1", "n2", "n3");
      int saved = 0;
      while (save(cluster, saved) == null) {
        saved++;
        cluster.sim.runFor(Duration.ofMillis(300));
      }
      cluster.sim.runFor(Duration.ofSeconds(20));
      while (save(cluster, saved) == null) {
        saved++;
        cluster.sim.runFor(Duration.ofSeconds(1));
      }
      assertThat(save(cluster, saved)).hasMessageContaining("nearly full");
      awaitProblem(cluster, "rejects writes");
      assertThat(cluster.admin(JournalAdmin::readiness).healthy()).isTrue();
      assertThat(new TokenHolder(cluster, "app").token()).as("an actor recovers").isPositive();
      assertThat(cluster.journal.await("app", on -> SwarmStates.store(on).getObject("s0")).value())
          .isPresent();

      var disk = cluster.sim.node("n1").disk();
      long used = disk.usedBytes();
      awaitProblem(cluster, "Enlarge the disk: deletions free space only if");
      for (int i = 5; i < saved; i++) {
        String id = "s" + i;
        cluster.journal.await("app", on -> SwarmStates.store(on).deleteObject(id, 2));
      }
      long freed = saved * 20_000L;
      cluster.sim.eventually(
          Duration.ofMinutes(3), "space is freed", () -> disk.usedBytes() < used - freed);
      cluster.awaitStatus(it -> it.problems().isEmpty());
      cluster.resumeLoad();
      cluster.audit();
      assertThat(cluster.exits).isEmpty();
    }
  }

  @Test
  void mergeThatDoesNotFitIsReportedAndStopsNeitherItsNodeNorTheWrites() {
    try (var cluster = new OperatedJournal(1, RESERVE)) {
      cluster.audit();
      assertThat(cluster.status().groups().getFirst().voters())
          .as("unflushed data counts")
          .allMatch(it -> it.bytes() > 1000);
      IntStream.range(0, 40).forEach(id -> assertThat(save(cluster, id)).isNull());
      cluster.sim.runFor(Duration.ofSeconds(20));
      leaveFree(cluster, 700_000, "n1");
      awaitProblem(cluster, "the merge would leave less than");
      cluster.audit();
      cluster.pauseLoad();
      leaveFree(cluster, 1 << 30, "n1");
      cluster.awaitStatus(it -> it.problems().isEmpty());
      assertThat(cluster.exits).isEmpty();
    }
  }

  @Test
  void restartsDoNotPostponeTheScrubAndARepairWithoutSourceIsReported() throws IOException {
    try (var cluster = new OperatedJournal(1, "troupe.cluster-journal.scrub-interval = 30s")) {
      cluster.audit();
      save(cluster, 0);
      cluster.pauseLoad();
      var folder = "troupe.cluster-journal.cluster-journal-0";
      var node = cluster.sim.node("n1");
      long magic = 0x54726f7570655343L;
      node.kill();
      long scrubbed =
          ChecksummedFile.read(node.disk().folder(folder), "scrubbed", magic).body().getLong();
      var yesterday =
          ByteBuffer.allocate(Long.BYTES).putLong(0, scrubbed - Duration.ofDays(1).toMillis());
      new ChecksummedFile(magic, 1, yesterday).write(node.disk().folder(folder), "scrubbed");
      node.restart();
      cluster.sim.runFor(Duration.ofSeconds(2));
      assertThat(cluster.journal.await("n1", on -> JournalAdmin.get(on).status()).problems())
          .anyMatch(it -> it.contains("no scrub has completed for 24 hours"));
      cluster.sim.runFor(Duration.ofSeconds(15));
      assertThat(cluster.status().problems()).isEmpty();

      cluster.crash("n2", "n3");
      SimulatedJournal.damageTables(node);
      awaitProblem(cluster, "the repair of cluster-journal-0 has no source");
    }
  }

  @Test
  void splitIsReportedUntilItHasCompleted() {
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.audit();
      IntStream.range(0, 100).forEach(id -> save(cluster, id));
      for (String node : List.of("n1", "n2", "n3")) {
        cluster.journal.restart(node, "troupe.cluster-journal.groups = 2");
        cluster.sim.node(node).disk().slow(100);
      }
      awaitProblem(cluster, "the split of cluster-journal-0 has copied");
      cluster.sim.nodes().forEach(node -> node.disk().repair());
      cluster.awaitStatus(it -> it.problems().isEmpty());
    }
  }
}
