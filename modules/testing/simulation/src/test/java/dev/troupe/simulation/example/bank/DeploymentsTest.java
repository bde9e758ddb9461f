package dev.troupe.simulation.example.bank;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.BrokenMinority;
import dev.troupe.simulation.DeploymentFault;
import dev.troupe.simulation.Orchestrator;
import dev.troupe.simulation.Outages;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The examples of the page on deployments. */
@Tag("slow")
class DeploymentsTest {

  private static final List<String> ACCOUNTS = List.of("a1", "a2", "a3", "a4", "a5", "a6");

  private static final String NO_RESOLVER = "pekko.cluster.downing-provider-class = \"\"";

  private final Map<NodeId, Long> served = new HashMap<>();

  private static SimulationBuilder bank(long seed) {
    return Simulation.seeded(seed)
        .nodes(3, node -> Bank.guardian())
        .config(Bank.SETTINGS)
        .onExit((node, reason) -> node.restart());
  }

  @SimulationTest(seeds = 2)
  void rollingUpdateKeepsAccountsAvailable(long seed) {
    try (var sim = bank(seed).start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      var outages = Outages.measure(sim, ofSeconds(1), ACCOUNTS, Bank::deposit);
      Orchestrator.of(sim)
          .rollingUpdate(Release.of("2.0.0", node -> Bank.guardian()))
          .awaitCompletion(ofMinutes(5));
      sim.runFor(ofSeconds(15));
      assertThat(outages.longest().duration()).isLessThan(ofSeconds(10));
      assertThat(sim.nodes()).map(SimulatedNode::toString).containsExactly("n4", "n5", "n6");
      assertThat(members(sim)).hasSize(3).allMatch(it -> it.matches("node-n[456] 2.0.0"));
    }
  }

  private static List<String> members(Simulation sim) {
    List<String> seen = new ArrayList<>();
    sim.nodes()
        .getFirst()
        .call(
            "members",
            system ->
                Cluster.get(system)
                    .state()
                    .getMembers()
                    .forEach(it -> seen.add(it.address().host().get() + " " + it.appVersion())));
    sim.runFor(ofSeconds(1));
    return seen;
  }

  @Test
  void nodeWithANewAddressRejoinsAfterItsOldAddressIsDowned() {
    try (var sim = bank(1).start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      var outages = Outages.measure(sim, ofSeconds(1), ACCOUNTS, Bank::deposit);
      sim.runFor(ofSeconds(10));
      sim.node("n2").changeAddress();
      sim.node("n2").kill();
      sim.node("n2").restart();
      sim.runFor(ofSeconds(15));
      assertThat(outages.longest().duration()).as("still in progress").isGreaterThan(ofSeconds(13));
      sim.runFor(ofMinutes(1));
      assertThat(members(sim))
          .containsExactly("node-n1 0.0.0", "node-n2-at2 0.0.0", "node-n3 0.0.0");
      assertThat(outages.longest().duration()).isBetween(ofSeconds(20), ofSeconds(50));
    }
  }

  @SimulationTest(
      seeds = 2,
      mustReach = {"rolling-update", "update-in-place", "lost-volume", "add", "remove"})
  void clusterSurvivesRandomDeployments(long seed) {
    try (var sim = bank(seed).start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      Outages.measure(sim, ofSeconds(5), ACCOUNTS, Bank::deposit);
      sim.always("one writer", () -> sim.database().idsWithTwoWriters().isEmpty());
      Orchestrator.of(sim)
          .inject(
              ofSeconds(20),
              ofMinutes(5),
              DeploymentFault.ROLLING_UPDATE,
              DeploymentFault.UPDATE_IN_PLACE,
              DeploymentFault.SCALING,
              DeploymentFault.LOST_VOLUME)
          .awaitCompletion(ofMinutes(10));
      sim.eventually(ofMinutes(1), "the cluster is whole", sim.cluster()::isWhole);
    }
  }

  @Test
  void stuckDeploymentNamesTheNode() {
    try (var sim = bank(1).start()) {
      var cannotJoin =
          Release.of("2.0.0", node -> Bank.guardian())
              .withSettings("pekko.cluster.seed-nodes = []");
      var orchestrator = Orchestrator.of(sim).rollingUpdate(cannotJoin);
      assertThatThrownBy(() -> orchestrator.awaitCompletion(ofSeconds(20)))
          .hasMessageContaining("it waits for n4 to be ready");
    }
  }

  @SimulationTest(seeds = 3)
  void majorityServesWhileAMinorityIsBroken(long seed) {
    requireProgress(bank(seed).config("pekko.cluster.min-nr-of-members = 2"));
  }

  @Test
  void clusterWithoutAResolverMakesNoProgress() {
    assertThatThrownBy(() -> requireProgress(bank(1).config(NO_RESOLVER)))
        .hasMessageContaining("made no progress for PT30S, while only a minority is broken: {n");
  }

  private void requireProgress(SimulationBuilder world) {
    try (var sim = world.allowFailure(JournalFailureException.class).start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      sim.nodes().forEach(node -> keepDepositing(sim, node));
      sim.runFor(ofSeconds(10));
      BrokenMinority.of(sim)
          .requireProgress(ofMinutes(1), ofSeconds(30), node -> served.getOrDefault(node.id(), 0L));
    }
  }

  /** Counts the rounds in which every account replied. */
  private void keepDepositing(Simulation sim, SimulatedNode node) {
    node.call(
        "deposit",
        system ->
            ACCOUNTS.stream()
                .map(account -> Bank.deposit(system, account))
                .reduce((one, other) -> one.thenCompose(any -> other))
                .orElseThrow()
                .thenRun(() -> served.merge(node.id(), 1L, Long::sum)));
    sim.after(ofSeconds(5), () -> keepDepositing(sim, node));
  }
}
