package dev.troupe.membership;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** The emergent leader of three or four members. */
@Tag("slow")
class SmallClusterTest {
  private static final class Members implements AutoCloseable {
    final Map<String, Membership.Snapshot> views = new TreeMap<>();
    final Simulation sim;

    Members(long seed, int size, String contacts) {
      sim =
          Simulation.seeded(seed)
              .config("troupe.gossip.contacts = " + contacts)
              .nodes(
                  size,
                  node ->
                      Behaviors.setup(
                          context -> {
                            Membership.get(context.getSystem())
                                .watch()
                                .runForeach(
                                    it -> views.put(node.id().name(), it), context.getSystem());
                            return Behaviors.empty();
                          }))
              .start();
      sim.runFor(ofSeconds(20));
    }

    Membership.Snapshot view(SimulatedNode node) {
      return Objects.requireNonNull(views.get(node.id().name()));
    }

    List<SimulatedNode> leaders() {
      return sim.nodes().stream().filter(it -> it.isUp() && view(it).leads()).toList();
    }

    List<SimulatedNode> leaderAndAnother() {
      var leader = leaders().getFirst();
      return List.of(leader, sim.nodes().stream().filter(it -> it != leader).toList().getLast());
    }

    @Override
    public void close() {
      sim.close();
    }
  }

  @SimulationTest(seeds = 5)
  void twoOfFourThatStopTogetherLeaveALeaderAtOnce(long seed) {
    try (var cluster = new Members(seed, 4, "[n1, n2, n3]")) {
      cluster.leaderAndAnother().forEach(SimulatedNode::stop);
      cluster.sim.runFor(ofSeconds(6));

      assertThat(cluster.leaders()).hasSize(1);
    }
  }

  @SimulationTest(seeds = 5)
  void twoOfFourThatCrashTogetherAreFailedAfterALongSilence(long seed) {
    try (var cluster = new Members(seed, 4, "[n1, n2, n3]")) {
      cluster.leaderAndAnother().forEach(SimulatedNode::crash);
      cluster.sim.runFor(ofSeconds(50));
      assertThat(cluster.leaders()).isEmpty();
      cluster.sim.runFor(ofSeconds(40));

      assertThat(cluster.leaders()).hasSize(1);
      assertThat(cluster.view(cluster.leaders().getFirst()).members()).hasSize(2);
    }
  }

  @SimulationTest(seeds = 5)
  void onlyContactDoesNotTakeOverAfterItsRestart(long seed) {
    try (var cluster = new Members(seed, 3, "[n1]")) {
      cluster.sim.node("n1").crash();
      cluster.sim.runFor(ofSeconds(30));
      var before = cluster.leaders();
      cluster.sim.node("n1").restart();
      cluster.sim.runFor(ofSeconds(30));

      assertThat(cluster.leaders()).hasSize(1).isEqualTo(before);
    }
  }

  @SimulationTest(seeds = 3)
  void watchContinuesAfterItsNodeHasStalled(long seed) {
    try (var cluster = new Members(seed, 3, "[n1, n2, n3]")) {
      var node = cluster.sim.node("n1");
      node.call("publish", system -> Membership.get(system).publish("load", "high"));
      node.slowCpu(ofSeconds(6));
      cluster.sim.runFor(ofMinutes(20));
      node.slowCpu(ofSeconds(0));
      cluster.sim.runFor(ofSeconds(30));
      node.call("publish", system -> Membership.get(system).publish("load", "low"));
      cluster.sim.runFor(ofSeconds(5));

      assertThat(cluster.view(node).members().getFirst().values()).containsEntry("load", "low");
    }
  }
}
