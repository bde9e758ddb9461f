package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.Wire;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.pubsub.Topic;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ShardCoordinator$Internal$ShardHome;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pekko's own cluster, unmodified, on simulated nodes. */
@Tag("slow")
class ClusterTest {

  private final Shop shop = new Shop();

  @SimulationTest(
      seeds = 4,
      also = {20, 46},
      mustReach = {"kill", "pause", "ended", "no-quorum"})
  void clusterRecoversFromAllFaultsWithoutLosingCartItems(long seed) {
    Shop.runWithFaults(seed, Duration.ofMinutes(2));
  }

  /** A region throws when a shard has moved unexpectedly, and Pekko restarts it. */
  @SimulationTest(seeds = 1)
  void aRegionThatPekkoRestartsDoesNotFailTheRun(long seed) {
    var world =
        shop.nodes(seed, 1)
            .config("pekko.cluster.sharding.number-of-shards = 1")
            .config("pekko.loglevel = ERROR");
    try (var sim = world.start()) {
      Shop.awaitWholeCluster(sim);
      sim.node("n1").tell("first");
      sim.eventually(Duration.ofSeconds(10), "the region hosts the shard", () -> shop.carts() == 1);

      sim.node("n1").call("move the shard", ClusterTest::reportShardAsMoved);
      sim.runFor(Duration.ofSeconds(1));
      assertThat(sim.log()).anyMatch(it -> it.contains("Unexpected change of shard [0]"));

      sim.node("n1").tell("second");
      sim.eventually(Duration.ofSeconds(10), "the region serves again", () -> shop.carts() == 2);
    }
  }

  private static void reportShardAsMoved(ActorSystem<?> system) {
    var elsewhere = Adapter.toClassic(system).deadLetters();
    ClusterSharding.get(system)
        .shardRegion(Shop.CART.name())
        .tell(new ShardCoordinator$Internal$ShardHome("0", elsewhere), elsewhere);
  }

  @Test
  void rememberedEntitiesSurviveAPowerFailureOfAllNodes() {
    var world = shop.nodes(1, 3).config("pekko.cluster.sharding.remember-entities = on");
    try (var sim = world.start()) {
      Shop.awaitWholeCluster(sim);
      shop.serve(sim, 10);
      sim.runFor(Duration.ofSeconds(10));
      sim.nodes().forEach(SimulatedNode::crash);
      sim.nodes().forEach(SimulatedNode::restart);
      Shop.awaitWholeCluster(sim);
      sim.runFor(Duration.ofSeconds(10));
      var actors = new StringBuilder();
      sim.nodes().forEach(node -> node.call("look", it -> actors.append(it.printTree())));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(shop.heard.keySet()).allMatch(cart -> actors.toString().contains(cart + " "));
    }
  }

  @Test
  void gracefulLeaveIsNotAFailure() {
    List<Object> quarantined = new ArrayList<>();
    try (var sim = shop.nodes(1, 4).start()) {
      Shop.awaitWholeCluster(sim);
      sim.node("n2")
          .call(
              "listen",
              system ->
                  Adapter.toClassic(system)
                      .eventStream()
                      .subscribe(
                          Adapter.toClassic(
                              system.systemActorOf(noting(quarantined), "listener", Props.empty())),
                          QuarantinedEvent.class));
      sim.node("n4")
          .call(
              "leave",
              system ->
                  CoordinatedShutdown.get(system)
                      .runAll(CoordinatedShutdown.clusterLeavingReason()));
      sim.runFor(Duration.ofSeconds(60));
      assertThat(sim.node("n4").isUp()).isFalse();
      assertThat(sim.cluster().isWhole()).as("the node that left is no member").isFalse();
      assertThat(quarantined).isEmpty();
      sim.node("n1").kill();
      sim.runFor(Duration.ofSeconds(60));
      assertThat(quarantined).hasSize(1);
    }
  }

  private static Behavior<Object> noting(List<Object> heard) {
    return Behaviors.receiveMessage(
        message -> {
          heard.add(message);
          return Behaviors.same();
        });
  }

  record News(String text) implements Wire {}

  /** A singleton publishes through a topic to a subscriber on each node. */
  private static SimulationBuilder press(List<Object> heard) {
    Behavior<Object> guardian =
        Behaviors.setup(
            context -> {
              ActorRef<Topic.Command<News>> topic =
                  context.spawn(Topic.create(News.class, "news"), "news");
              topic.tell(Topic.subscribe(context.spawn(noting(heard), "reader").narrow()));
              Behavior<String> editor =
                  Behaviors.receiveMessage(
                      text -> {
                        topic.tell(Topic.publish(new News(text)));
                        return Behaviors.same();
                      });
              var boss =
                  ClusterSingleton.get(context.getSystem())
                      .init(SingletonActor.of(editor, "editor"));
              return Behaviors.receive(Object.class)
                  .onMessage(
                      String.class,
                      text -> {
                        boss.tell(text);
                        return Behaviors.same();
                      })
                  .build();
            });
    return Simulation.seeded(1).nodes(3, node -> guardian).config("pekko.actor.provider = cluster");
  }

  @Test
  void topicDeliversToASubscriberOnEachNode() {
    List<Object> heard = new ArrayList<>();
    try (var sim = press(heard).start()) {
      Shop.awaitWholeCluster(sim);
      sim.runFor(Duration.ofSeconds(10));
      sim.node("n3").tell("it works");
      sim.runFor(Duration.ofSeconds(5));
      assertThat(heard).hasSize(3).containsOnly(new News("it works"));
    }
  }

  @Test
  void oversizedMessageFailsTheRun() {
    try (var sim = press(new ArrayList<>()).start()) {
      Shop.awaitWholeCluster(sim);
      sim.runFor(Duration.ofSeconds(10));
      sim.node("n3").tell("very ".repeat(100_000) + "long");
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(10)))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContaining("maximum-frame-size = 262144");
    }
  }
}
