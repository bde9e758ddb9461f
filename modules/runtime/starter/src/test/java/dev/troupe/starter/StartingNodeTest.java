package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node joins its cluster at once, but its application starts Cluster Sharding much later. */
@Tag("slow")
class StartingNodeTest {
  record Where(ActorRef<String> replyTo) implements Wire {}

  private static final EntityTypeKey<Where> CUSTOMER =
      EntityTypeKey.create(Where.class, "customer");
  private static final Duration AT_ONCE = Duration.ofMillis(1);
  private static final Duration LATE = ofSeconds(90);
  private static final List<String> CUSTOMERS =
      IntStream.range(0, 12).mapToObj(it -> "customer-" + it).toList();

  @Test
  void otherNodesPlaceShardsMeanwhile() {
    try (var sim = startWithSlowNode()) {
      assertThat(homes(sim, "n1")).containsOnlyKeys(CUSTOMERS);
    }
  }

  @Test
  void nextCoordinatorKnowsTheShardsThatWerePlacedMeanwhile() {
    try (var sim = startWithSlowNode()) {
      SortedMap<String, String> before = homes(sim, "n1");
      before.values().removeIf("n1"::equals);

      Calls.stop(sim, "n1");

      assertThat(before).isNotEmpty();
      assertThat(homes(sim, "n2")).containsOnlyKeys(CUSTOMERS).containsAllEntriesOf(before);
    }
  }

  /** The coordinator runs on n1, and n4 is the slow node. */
  private static Simulation startWithSlowNode() {
    var sim =
        Simulation.seeded(1)
            .config(
                """
                include required(classpath("troupe.conf"))
                troupe.voters = [n1, n2, n3]
                """)
            .nodes(4, node -> shop(node.id().name(), AT_ONCE))
            .start();
    sim.runFor(ofSeconds(25));
    Calls.stop(sim, "n4");
    SimulatedNode slow = sim.node("n4");
    slow.deploy(node -> shop("n4", LATE));
    slow.restart();
    return sim.runFor(ofSeconds(15));
  }

  private static Behavior<String> shop(String node, Duration startUp) {
    return Behaviors.setup(
        context -> {
          context.scheduleOnce(startUp, context.getSelf(), "started");
          return Behaviors.receiveMessage(
              started -> {
                ClusterSharding.get(context.getSystem())
                    .init(Entity.of(CUSTOMER, it -> customer(node)));
                return Behaviors.same();
              });
        });
  }

  private static Behavior<Where> customer(String node) {
    return Behaviors.receiveMessage(
        where -> {
          where.replyTo().tell(node);
          return Behaviors.same();
        });
  }

  /** Returns the node of each customer that replies in time. */
  private static SortedMap<String, String> homes(Simulation sim, String asker) {
    var homes = new TreeMap<String, String>();
    sim.node(asker).call("ask", system -> CUSTOMERS.forEach(id -> ask(system, id, homes)));
    sim.runFor(ofSeconds(5));
    return homes;
  }

  private static void ask(ActorSystem<?> system, String id, SortedMap<String, String> homes) {
    var _ =
        ClusterSharding.get(system)
            .entityRefFor(CUSTOMER, id)
            .<String>ask(Where::new, ofSeconds(4))
            .thenAccept(home -> homes.put(id, home));
  }
}
