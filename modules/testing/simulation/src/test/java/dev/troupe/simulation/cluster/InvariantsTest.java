package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationFailure;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each cluster invariant holds until a fault breaks it. */
@Tag("slow")
class InvariantsTest {

  private static final Duration LONGER_THAN_THE_RESOLVER_WAITS = Duration.ofSeconds(70);

  private static Behavior<Object> biller() {
    return Behaviors.setup(
        context -> {
          ClusterSingleton.get(context.getSystem())
              .init(SingletonActor.of(Behaviors.<String>ignore(), "biller"));
          return Behaviors.empty();
        });
  }

  @Test
  void singletonIsStaleAfterItsNodeResumes() {
    var world =
        Simulation.seeded(1)
            .nodes(3, node -> biller())
            .config("pekko.actor.provider = cluster")
            .config(Shop.RESOLVER);
    try (var sim = world.start()) {
      var cluster = sim.cluster();
      sim.always("there is one biller", () -> cluster.singleton("biller").size() <= 1);
      Shop.awaitWholeCluster(sim);
      assertThat(cluster.singleton("biller")).containsExactly(sim.node("n1"));
      sim.node("n1").pause();
      assertThat(cluster.singleton("biller")).isEmpty();
      sim.eventually(Duration.ofMinutes(2), "it has moved", () -> billers(sim) == 1);
      sim.after(Duration.ofSeconds(1), sim.node("n1")::resume);
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(2)))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContaining("'there is one biller' is broken");
      assertThat(cluster.singleton("biller"))
          .hasSize(2)
          .as("the stale one first")
          .startsWith(sim.node("n1"));
    }
  }

  private static int billers(Simulation sim) {
    return sim.cluster().singleton("biller").size();
  }

  @Test
  void entityRunsTwiceAfterItsNodeResumes() {
    var shop = new Shop();
    try (var sim = shop.nodes(1, 3).start()) {
      Shop.awaitWholeCluster(sim);
      sim.always("no cart runs twice", () -> sim.cluster().entitiesRunningTwice().isEmpty());
      assertThat(sim.cluster().singleton("cartCoordinator")).hasSize(1);
      shop.serve(sim, 20);
      sim.runFor(Duration.ofSeconds(10));
      sim.node("n3").pause();
      sim.runFor(LONGER_THAN_THE_RESOLVER_WAITS);
      shop.serve(sim, 20);
      sim.runFor(Duration.ofSeconds(10));
      sim.node("n3").resume();
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(1)))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContaining("'no cart runs twice' is broken");
      assertThat(sim.cluster().entitiesRunningTwice().values())
          .allMatch(nodes -> nodes.contains(sim.node("n3")));
    }
  }

  @Test
  void clusterIsNotWholeWhileANodeIsIsolated() {
    try (var sim = new Shop().nodes(1, 3).start()) {
      Shop.awaitWholeCluster(sim);
      var n3 = List.of(sim.node("n3").id());
      var cut = sim.network().partition(n3, List.of(sim.node("n1").id(), sim.node("n2").id()));
      sim.runFor(Duration.ofSeconds(10));
      assertThat(sim.cluster().isWhole()).isFalse();
      cut.heal();
      sim.eventually(Duration.ofSeconds(10), "it is whole again", sim.cluster()::isWhole);
    }
  }

  @Test
  void itemAcknowledgedBeforePersistingIsLost() {
    var shop = new Shop();
    shop.confirmsTooEarly = true;
    try (var sim = shop.nodes(1, 3).start()) {
      Shop.awaitWholeCluster(sim);
      shop.serve(sim, 20);
      sim.runFor(Duration.ofSeconds(10));
      assertThat(shop.lost(sim)).isEmpty();
      shop.serve(sim, 200);
      sim.always("no acknowledged item is lost", () -> shop.nothingIsLost(sim));
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(10)))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContaining("'no acknowledged item is lost' is broken");
    }
  }

  @Test
  void clusterQueryFailsWithoutACluster() {
    try (var sim = Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).start()) {
      assertThatThrownBy(sim::cluster).hasMessageContaining("pekko.actor.provider = cluster");
    }
  }

  /** Starts an entity for each message. An entity takes 20 ms to stop, so handoffs overlap. */
  private static Behavior<String> slowEntities(String type) {
    Behavior<String> entity =
        Behaviors.withTimers(
            timers ->
                Behaviors.receiveMessage(
                    message -> {
                      if (message.equals("stop")) {
                        timers.startSingleTimer("saved", Duration.ofMillis(20));
                      }
                      return message.equals("saved") ? Behaviors.stopped() : Behaviors.same();
                    }));
    var key = EntityTypeKey.create(String.class, type);
    return Behaviors.setup(
        context -> {
          var sharding = ClusterSharding.get(context.getSystem());
          sharding.init(Entity.of(key, it -> entity).withStopMessage("stop"));
          return Behaviors.receiveMessage(
              id -> {
                sharding.entityRefFor(key, id).tell("start");
                return Behaviors.same();
              });
        });
  }

  @Test
  void helpersOfShardsAreNotEntities() {
    var world =
        Simulation.seeded(1)
            .nodes(2, node -> slowEntities("cart"))
            .config("pekko { actor.provider = cluster, cluster.sharding.remember-entities = on }");
    try (var sim = world.start()) {
      sim.always("no cart runs twice", () -> sim.cluster().entitiesRunningTwice().isEmpty());
      Shop.awaitWholeCluster(sim);
      sim.runFor(Duration.ofSeconds(5));
      for (int cart = 0; cart < 12; cart++) {
        sim.node("n1").tell("c" + cart);
      }
      sim.runFor(Duration.ofSeconds(5));
      sim.node("n2").stop();
      sim.eventually(Duration.ofSeconds(30), "n2 exits", () -> !sim.node("n2").isUp());
    }
  }

  @Test
  void entitiesWithTheNamesOfPekkosActorsAreTracked() {
    var world =
        Simulation.seeded(1)
            .nodes(2, node -> slowEntities("tripCoordinator"))
            .config("pekko { actor.provider = cluster, cluster.seed-nodes = [] }");
    try (var sim = world.start()) {
      for (var node : sim.nodes()) {
        node.call("form a cluster", it -> Cluster.get(it).join(it.address()));
        List.of("HandOffStopper", "RememberEntitiesStore").forEach(node::tell);
      }
      sim.runFor(Duration.ofSeconds(10));
      assertThat(sim.cluster().entitiesRunningTwice())
          .containsOnlyKeys(
              "tripCoordinator/HandOffStopper", "tripCoordinator/RememberEntitiesStore");
    }
  }
}
