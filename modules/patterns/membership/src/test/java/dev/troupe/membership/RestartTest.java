package dev.troupe.membership;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a member gains from its journal, and that it works with any disk. */
@Tag("slow")
class RestartTest {
  /** Stops all nodes, and restarts all but the contacts. */
  private static void restartWithoutContacts(FarCluster cluster) {
    cluster.running().forEach(SimulatedNode::crash);
    cluster.sim.nodes().stream().skip(2).forEach(SimulatedNode::restart);
    cluster.sim.runFor(ofSeconds(15));
  }

  @SimulationTest(seeds = 5)
  void membersRejoinWithoutTheirContacts(long seed) {
    try (var cluster = new FarCluster(seed, 5, "")) {
      restartWithoutContacts(cluster);
      assertThat(cluster.agree(cluster.running())).isTrue();
    }
  }

  @Test
  void withoutAJournalMembersNeedTheirContacts() {
    try (var cluster = new FarCluster(1, 4, "troupe.gossip.persistence = off")) {
      restartWithoutContacts(cluster);
      assertThat(cluster.running())
          .allMatch(it -> cluster.view(it).members().size() == 1 && it.disk().usedBytes() == 0);
    }
  }

  @Test
  void restartsInIsolationForgetNobody() {
    try (var cluster = new FarCluster(1, 4, "")) {
      cluster.cutOff(List.of(cluster.sim.node("n3")));
      cluster.sim.runFor(ofSeconds(90));
      restartWithoutContacts(cluster);
      restartWithoutContacts(cluster);
      cluster.sim.network().healAll();
      cluster.awaitAgreement(ofSeconds(5));
    }
  }

  /** The others take signed messages of a lower incarnation for replays. */
  @Test
  void memberWhoseClockWentBackIsAcceptedAtOnce(@TempDir Path keys) throws IOException {
    try (var cluster = new FarCluster(1, 3, FarCluster.sharedKey(keys, 1))) {
      var node = cluster.sim.node("n3");
      for (int restart = 0; restart < 3; restart++) {
        node.crash();
        node.clocks().jump(ofHours(-1));
        node.restart();
        cluster.sim.runFor(ofSeconds(3));
        assertThat(cluster.agree(cluster.running())).isTrue();
      }
      assertThat(cluster.events("refuted")).isEmpty();
    }
  }

  @Test
  void nothingIsWrittenWhileOnlyValuesChange() {
    try (var cluster = new FarCluster(1, 3, "")) {
      var node = cluster.sim.node("n3");
      long before = node.disk().operations();
      node.call("publish", it -> Membership.get(it).publish("zone", "a"));
      cluster.sim.runFor(ofSeconds(100));
      assertThat(node.disk().operations()).isPositive().isEqualTo(before);
    }
  }

  enum Disk {
    EMPTY,
    OLD,
    OF_ANOTHER_NODE,
    DAMAGED,
    SLOW,
    FULL,
    FAILING
  }

  @ParameterizedTest
  @EnumSource
  void diskNeitherDelaysNorStopsAMember(Disk kind) {
    try (var cluster = new FarCluster(1, 3, "")) {
      var node = cluster.sim.node("n3");
      var old = node.disk().backup();
      node.crash();
      node.restart();
      cluster.sim.runFor(ofSeconds(5));
      node.crash();
      switch (kind) {
        case EMPTY -> node.disk().replace();
        case OLD -> node.disk().restore(old);
        case OF_ANOTHER_NODE -> node.disk().restore(cluster.sim.node("n1").disk().backup());
        case DAMAGED -> assertThat(node.disk().rotAnyFile()).isTrue();
        case SLOW -> node.disk().slow(20_000);
        case FULL -> node.disk().full(true);
        case FAILING -> node.disk().failForces(true);
      }
      node.clocks().jump(ofHours(-1));
      node.restart();
      cluster.sim.runFor(ofSeconds(3));
      cluster.sim.always("all are members", () -> node.isUp() && cluster.agree(cluster.running()));
      cluster.sim.runFor(ofSeconds(70));

      if (kind == Disk.FULL || kind == Disk.FAILING) {
        assertThat(cluster.sim.log()).filteredOn(it -> it.contains("Gossip cannot use")).hasSize(1);
      }
    }
  }
}
