package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.cluster.Shop.Add;
import dev.troupe.simulation.cluster.Shop.Cart;
import dev.troupe.simulation.cluster.Shop.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Test;

/** The behavior of the shared database, as cluster nodes see it. */
class DatabaseTest {

  private final List<Integer> told = new ArrayList<>();

  /** A number is added to the node's own cart; "open" restarts the cart. */
  private Behavior<Object> guardian(String node) {
    return Behaviors.setup(
        context -> {
          ActorRef<Content> reader =
              context.spawn(
                  Behaviors.receiveMessage(
                      content -> {
                        told.add(content.pieces());
                        return Behaviors.same();
                      }),
                  "reader");
          return Behaviors.receiveMessage(
              pieces -> {
                ActorRef<Add> cart =
                    context
                        .getChild("cart")
                        .<ActorRef<Add>>map(ActorRef::unsafeUpcast)
                        .orElseGet(() -> context.spawn(new Cart("one", node), "cart"));
                cart.tell(new Add((int) pieces, reader));
                return Behaviors.same();
              });
        });
  }

  private Simulation start() {
    return Simulation.seeded(1)
        .nodes(2, node -> guardian(node.id().name()))
        .config("pekko.actor.provider = cluster")
        .allowFailure(JournalFailureException.class)
        .start();
  }

  private static void put(Simulation sim, SimulatedNode node, int pieces) {
    node.tell(pieces);
    sim.runFor(Duration.ofSeconds(20)); // longer than Pekko waits for a journal
  }

  @Test
  void outageFailsWritesAndLosesNoData() {
    try (var sim = start()) {
      put(sim, sim.node("n1"), 1);
      sim.database().stop();
      put(sim, sim.node("n1"), 10);
      sim.database().start();
      put(sim, sim.node("n1"), 100);
      assertThat(told).containsExactly(1, 101);
    }
  }

  /** As with any database, the outcome of a write without a reply is unknown. */
  @Test
  void writeInFlightIsStoredDespiteAPartition() {
    try (var sim = start()) {
      put(sim, sim.node("n1"), 1);
      sim.node("n1").tell(10);
      sim.runFor(Duration.ofNanos(600_000)); // the write is stored, and the reply is in flight
      sim.database().cut("n1");
      sim.runFor(Duration.ofSeconds(20));
      sim.database().heal("n1");
      sim.runFor(Duration.ofSeconds(30)); // Pekko's circuit breaker
      put(sim, sim.node("n1"), 100);
      assertThat(told).containsExactly(1, 111);
    }
  }

  @Test
  void secondWriterOfAPersistenceIdIsRejected() {
    try (var sim = start()) {
      put(sim, sim.node("n1"), 1);
      put(sim, sim.node("n2"), 10);
      assertThat(sim.database().idsWithTwoWriters()).isEmpty();
      put(sim, sim.node("n1"), 100);
      assertThat(told).as("n1 does not know of the second").containsExactly(1, 11);
      assertThat(sim.database().idsWithTwoWriters()).containsExactly("cart|one");
      put(sim, sim.node("n1"), 1000);
      assertThat(told).containsExactly(1, 11, 1011);
    }
  }
}
