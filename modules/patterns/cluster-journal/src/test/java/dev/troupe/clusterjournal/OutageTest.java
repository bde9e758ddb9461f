package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OutageTest {

  private final Carts carts = new Carts();

  private static List<NodeId> without(NodeId one, List<NodeId> all) {
    return all.stream().filter(it -> !it.equals(one)).toList();
  }

  /** Pekko's circuit breaker has opened by then; it must not stay so for longer than needed. */
  @Test
  void actorsAreServedSoonAfterAMinuteWithoutAMajority() {
    var world = carts.world(1, 3).config("pekko.cluster.downing-provider-class = \"\"");
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(30));
      carts.fill(sim, Duration.ofSeconds(10));
      sim.runFor(Duration.ofSeconds(15));
      assertThat(carts.heard).hasSize(10);
      var ids = sim.nodes().stream().map(SimulatedNode::id).toList();
      ids.forEach(one -> sim.network().partition(List.of(one), without(one, ids)));
      carts.fill(sim, Duration.ofSeconds(60));
      sim.runFor(Duration.ofSeconds(60));
      sim.network().healAll();
      sim.runFor(Duration.ofSeconds(10));
      var before = new TreeMap<>(carts.heard);
      carts.fill(sim, Duration.ofSeconds(6));
      sim.runFor(Duration.ofSeconds(10));
      before.forEach((cart, pieces) -> assertThat(carts.heard.get(cart)).isGreaterThan(pieces));
    }
  }

  @Test
  void recoveryOutlastsASlowFirstStart() {
    try (var sim = SimulatedJournal.builder(1, 0, node -> {}).start()) {
      var journal = new SimulatedJournal(sim);
      journal.isolate(sim.node("app"));
      sim.after(Duration.ofSeconds(25), () -> sim.network().healAll());
      Done reply =
          journal.await(
              "app",
              system ->
                  AskPattern.<Notes.Add, Done>ask(
                      system.systemActorOf(new Notes("a"), "notes", Props.empty()),
                      to -> new Notes.Add(List.of("apple"), to),
                      Duration.ofMinutes(1),
                      system.scheduler()));
      assertThat(reply).isEqualTo(Done.getInstance());
    }
  }
}
