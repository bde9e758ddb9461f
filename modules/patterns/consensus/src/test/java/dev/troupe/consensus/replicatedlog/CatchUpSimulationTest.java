package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.network.Latency;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lagging member is served from the log on disk, up to a bound. */
class CatchUpSimulationTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static Simulation start(long maxBytes) {
    var settings = Settings.small("");
    var sim =
        Simulation.seeded(1)
            .nodes(3, node -> Replicator.create(node, "test", () -> words(maxBytes), settings))
            .config("troupe.journal { segment-size = 4KiB, checkpoint-interval = 3KiB }")
            .start();
    write(sim, 30);
    sim.runFor(Duration.ofMillis(200));
    return sim;
  }

  private static Words words(long maxBytes) {
    var words = new Words();
    words.maxCatchUpBytes = maxBytes;
    return words;
  }

  private static Duration write(Simulation sim, int count) {
    Duration start = sim.time();
    for (int i = 0; i < count; i++) {
      new GroupProbe(sim)
          .retryUntil(
              Applied.class, TIMEOUT, to -> new Propose(Propose.NO_SESSION, 1, Bytes.of("w"), to));
    }
    return sim.time().minus(start);
  }

  private static SimulatedNode member(Simulation sim, boolean leads) {
    String leader = new GroupProbe(sim).leader().orElseThrow();
    return sim.node(leads ? leader : leader.equals("n1") ? "n2" : "n1");
  }

  private static Optional<ReplicatedLog.Reply> read(Simulation sim, SimulatedNode node) {
    return new GroupProbe(sim)
        .answer(
            node.id().name(),
            Duration.ofMillis(20),
            to -> new Read(1, ReadPolicy.LINEARIZABLE, Bytes.NONE, to));
  }

  private static void assertCatchesUp(Simulation sim, SimulatedNode node, int words) {
    sim.runFor(TIMEOUT);
    assertThat(((Value) read(sim, node).orElseThrow()).result().text()).isEqualTo("" + words);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartedMemberNeedsNoSnapshotAndTheLogIsThenReleased(boolean wasLeader) {
    try (var sim = start(1 << 20)) {
      var absent = member(sim, wasLeader);
      absent.crash();
      write(sim, 200);
      sim.runFor(Duration.ofSeconds(1));
      var disk = member(sim, true).disk();
      long retaining = disk.usedBytes();
      absent.restart();
      assertCatchesUp(sim, absent, 230);
      assertThat(sim.timesReached("snapshot-installed")).isZero();
      assertThat(disk.usedBytes()).isLessThan(retaining / 2);
    }
  }

  @Test
  void memberThatMissedMoreThanTheBoundGetsASnapshot() {
    try (var sim = start(3000)) {
      var absent = member(sim, false);
      absent.crash();
      write(sim, 100);
      absent.restart();
      assertCatchesUp(sim, absent, 130);
      assertThat(sim.timesReached("snapshot-installed")).isPositive();
    }
  }

  @Tag("slow")
  @Test
  void slowFollowerIsReportedRedirectsReadsAndDelaysNoWrite() {
    try (var sim = start(1 << 20)) {
      var slow = member(sim, false);
      slow.crash();
      Duration without = write(sim, 250);
      var usual = slow.disk().settings();
      slow.restart();
      sim.eventually(TIMEOUT, "it follows", () -> sim.timesReached("following") > 2);
      slow.disk()
          .settings(
              new DiskSettings(
                  usual.write(),
                  Latency.fixed(Duration.ofMillis(90)),
                  usual.read(),
                  usual.capacityBytes()));
      assertThat(write(sim, 250)).isLessThan(without.multipliedBy(11).dividedBy(10));
      assertThat(
              new GroupProbe(sim).status(member(sim, true).id().name()).orElseThrow().followers())
          .extracting(ReplicatedLog.Follower::by)
          .containsExactlyInAnyOrder("disk", "replicate");
      assertThat(read(sim, slow)).contains(new NotLeader(1, Optional.of(member(sim, true).id())));
      sim.eventually(TIMEOUT, "a warning", () -> sim.timesReached("follower-lagging") > 0);
      slow.disk().settings(usual);
      assertCatchesUp(sim, slow, 530);
    }
  }
}
