package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** Links fail under {@code troupe.conf}, with the voters n1 to n3. */
@Tag("slow")
class BrokenLinkTest {

  private static final String CONFIG =
      "include required(classpath(\"troupe.conf\")), troupe.voters = [n1, n2, n3]";

  /** Returns the nodes that exit while the links from one node to others are broken. */
  private static List<String> exits(long seed, int seconds, String from, String... to) {
    var exits = new ArrayList<String>();
    var world =
        Simulation.seeded(seed)
            .config(CONFIG)
            .nodes(4, it -> Behaviors.empty())
            .onExit(
                (node, reason) -> {
                  exits.add(node.id().name());
                  node.restart();
                });
    try (var sim = world.start()) {
      Calls.awaitCleanStatus(sim);
      for (String other : to) {
        sim.network().partition(List.of(sim.node(from).id()), List.of(sim.node(other).id()));
      }
      sim.runFor(ofSeconds(seconds));
      sim.network().healAll();
      Calls.awaitCleanStatus(sim);
    }
    return exits.stream().distinct().toList();
  }

  @SimulationTest(seeds = 2)
  void badlyConnectedNonVoterStopsNoVoter(long seed) {
    assertThat(exits(seed, 100, "n4", "n1", "n3")).containsExactly("n4");
  }

  @SimulationTest(seeds = 2)
  void brokenLinkBetweenVotersStopsOnlyOneEnd(long seed) {
    assertThat(exits(seed, 100, "n1", "n3")).hasSize(1);
  }

  @SimulationTest(seeds = 1)
  void shortFailureOfALinkStopsNoNode(long seed) {
    assertThat(exits(seed, 12, "n1", "n3")).isEmpty();
  }

  @SimulationTest(seeds = 1)
  void crashDuringABrokenLinkStopsNoOtherNode(long seed) {
    var exits = new ArrayList<String>();
    var world =
        Simulation.seeded(seed)
            .config(CONFIG)
            .nodes(5, it -> Behaviors.empty())
            .onExit((node, reason) -> exits.add(node.id().name()));
    try (var sim = world.start()) {
      Calls.awaitCleanStatus(sim);

      sim.network().partition(List.of(sim.node("n3").id()), List.of(sim.node("n4").id()));
      sim.node("n5").crash();
      sim.runFor(ofSeconds(60));

      assertThat(exits).isNotEmpty().doesNotContain("n1", "n2");
    }
  }
}
