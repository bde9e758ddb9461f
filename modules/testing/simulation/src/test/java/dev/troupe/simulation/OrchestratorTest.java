package dev.troupe.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.BrokenMinority.Defect;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Deployments, broken minorities and outages, on nodes that form no cluster. */
class OrchestratorTest {

  private static SimulationBuilder nodes(long seed, int count) {
    return Simulation.seeded(seed)
        .nodes(count, node -> Behaviors.empty())
        .onExit((node, reason) -> node.restart());
  }

  @Test
  void scalingRemovesTheNewestNodesAndNeverReusesAnId() {
    try (var sim = nodes(1, 2).client("c", node -> Behaviors.empty()).start()) {
      Orchestrator.of(sim).scaleTo(4).scaleTo(1).scaleTo(2).awaitCompletion(ofMinutes(1));
      assertThat(sim.nodes()).map(SimulatedNode::toString).containsExactly("n1", "c", "n5");
      sim.node("n2").restart();
      assertThat(sim.node("n2").isUp()).isFalse();
      assertThatThrownBy(() -> sim.addNode("n2", node -> Behaviors.empty(), ""))
          .hasMessageContaining("rename one of them");
    }
  }

  @Test
  void lostVolumeLeavesAnEmptyDisk() throws IOException {
    try (var sim = nodes(1, 3).instantTestDiskAccess().start()) {
      var node = sim.node("n2");
      node.disk().folder("data").openForAppend("file").close();
      Orchestrator.of(sim)
          .updateInPlace(Release.of("2", any -> Behaviors.empty()))
          .awaitCompletion(ofMinutes(1));
      assertThat(node.disk().folder("data").list()).hasSize(1);
      Orchestrator.of(sim).loseVolume(node).awaitCompletion(ofMinutes(1));
      assertThat(node.disk().folder("data").list()).isEmpty();
      assertThat(sim.damagedNodes()).containsExactly(node.id());
    }
  }

  @SimulationTest(
      seeds = 5,
      mustReach = {"remove", "crash"})
  void rollingUpdateCompletesAlongsideANemesis(long seed) {
    try (var sim = nodes(seed, 3).start()) {
      sim.nemesis(Nemesis.chaos().every(ofSeconds(2)));
      Orchestrator.of(sim)
          .rollingUpdate(Release.of("2", any -> Behaviors.empty()))
          .awaitCompletion(ofMinutes(2));
      sim.runUntilFaultsEnd();
      assertThat(sim.nodes()).map(SimulatedNode::toString).containsExactly("n4", "n5", "n6");
      assertThat(List.of("n1", "n2", "n3")).map(sim::node).noneMatch(SimulatedNode::isUp);
    }
  }

  @Test
  void brokenNodesOutlastANemesis() {
    try (var sim = nodes(1, 5).start()) {
      var minority = BrokenMinority.of(sim, Defect.DEAD);
      sim.nemesis(Nemesis.chaos()).runUntilFaultsEnd();
      assertThat(sim.nodes().stream().filter(SimulatedNode::isUp))
          .hasSize(3)
          .isEqualTo(minority.healthy());
    }
  }

  @Test
  void outageLastsFromTheFirstUnansweredRequestToTheNextReply() {
    try (var sim = nodes(1, 1).start()) {
      var outages =
          Outages.measure(
              sim,
              ofSeconds(1),
              List.of("fine", "stuck"),
              (system, entity) -> {
                long now = sim.time().toSeconds();
                return entity.equals("stuck") && now >= 3 && now < 8
                    ? CompletableFuture.failedStage(new IllegalStateException("no reply"))
                    : CompletableFuture.completedStage("reply");
              });
      sim.runFor(ofSeconds(20));
      assertThat(outages.longest())
          .isEqualTo(new Outages.Outage("stuck", ofSeconds(3), ofSeconds(5)));
    }
  }
}
