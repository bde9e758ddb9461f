package dev.troupe.starter;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.apache.pekko.cluster.typed.PrepareForFullClusterShutdown.prepareForFullClusterShutdown;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.Tag;

/** The application's own entities move while they are busy. */
@Tag("slow")
@Tag("sweep")
class EntityHandoffTest {
  private static final EntityTypeKey<Add> CART = EntityTypeKey.create(Add.class, "cart");

  record Add(int item) implements Wire {}

  @SimulationTest(seeds = 2)
  void plannedStopAndRebalanceLoseNoMessage(long seed) {
    check(seed, new Shop(item -> "c" + item % 15));
  }

  @SimulationTest(
      seeds = 1,
      also = {4, 10})
  void shardThatIsPlacedDuringAPlannedStopLosesNoMessage(long seed) {
    check(seed, new Shop(item -> "c" + Math.min(Math.max(item, 500), 600)));
  }

  @SimulationTest(seeds = 1)
  void regionThatShutsDownAsItsFirstShardIsPlacedLosesNoMessage(long seed) {
    // The first 500 items share a cart, so two regions have no shard.
    var shop = new Shop(item -> "c" + Math.max(item, 499));
    try (var sim = start(seed, shop)) {
      String placed = "shutdown-with-placement-in-flight";
      sim.network()
          .observe(
              (from, to, what) -> {
                if (what.endsWith("HostShard") && to.name().equals("n3")) {
                  sim.reached(placed)
                      .node("n3")
                      .call("shutdown", EntityHandoffTest::shutDownRegion);
                }
                return () -> {};
              });
      for (int emptyRegion = 0; emptyRegion < 2; emptyRegion++) {
        shop.sendFor(sim, 1);
        sim.runFor(ofSeconds(5));
      }

      sim.mustReach(placed);
      assertThat(shop.added.stream().skip(500))
          .as("the first items of shards placed during a shutdown")
          .containsExactlyInAnyOrder(500, 501);
    }
  }

  /** Sends the message with which a planned stop shuts a region down. */
  private static void shutDownRegion(ActorSystem<?> system) {
    org.apache.pekko.cluster.sharding.ClusterSharding.get(system)
        .shardRegion(CART.name())
        .tell(ShardRegion.gracefulShutdownInstance(), ActorRef.noSender());
  }

  @SimulationTest(seeds = 1)
  void shardsOfAStoppedNodeServeAgainInAFullShutdown(long seed) {
    var shop = new Shop(item -> "c" + item % 15);
    try (var sim = start(seed, shop)) {
      sim.node("n1")
          .call("prepare", it -> Cluster.get(it).manager().tell(prepareForFullClusterShutdown()));
      Calls.stop(sim.runFor(ofSeconds(5)), "n3");
      shop.sendFor(sim.runFor(ofSeconds(5)), 30);
      sim.eventually(ofSeconds(5), "all items", () -> shop.added.size() == shop.sent);
    }
  }

  @SimulationTest(seeds = 1)
  void busySingleNodeStopsPromptly(long seed) {
    var shop = new Shop(item -> "c" + item % 15);
    String settings = "include required(classpath(\"troupe.conf\"))";
    try (var sim = Simulation.seeded(seed).config(settings).nodes(1, it -> shop.node()).start()) {
      sim.runFor(ofSeconds(1));
      for (int tick = 0; tick < 130; tick++) {
        if (tick == 100) {
          sim.node("n1").stop();
        }
        sim.node("n1")
            .call(
                "request", it -> ClusterSharding.get(it).entityRefFor(CART, "c").tell(new Add(0)));
        sim.runFor(ofMillis(97));
      }
      assertThat(sim.node("n1").isUp()).isFalse();
    }
  }

  private static Simulation start(long seed, Shop shop) {
    String settings =
        """
        include required(classpath("troupe.conf"))
        troupe.voters = [n1, n2, n3]
        pekko.cluster.sharding.rebalance-interval = 1s
        """;
    var sim = Simulation.seeded(seed).config(settings).nodes(3, it -> shop.node()).start();
    Calls.awaitCleanStatus(sim);
    shop.sendFor(sim, 500);
    return sim.eventually(ofSeconds(10), "the first items", () -> shop.added.size() == shop.sent);
  }

  private static void check(long seed, Shop shop) {
    try (var sim = start(seed, shop)) {
      sim.node("n3").stop();
      while (sim.node("n3").isUp()) {
        shop.sendFor(sim, 100);
      }
      sim.node("n3").restart();
      Calls.awaitCleanStatus(sim);
      shop.sendFor(sim, 3000);
      sim.runFor(ofSeconds(5));

      assertThat(shop.added.stream().sorted())
          .containsExactlyElementsOf(IntStream.range(0, shop.sent).boxed().toList());
    }
  }

  private static final class Shop {
    final List<Integer> added = new ArrayList<>();
    final IntFunction<String> cartOf;
    int sent;

    Shop(IntFunction<String> cartOf) {
      this.cartOf = cartOf;
    }

    Behavior<Void> node() {
      return Behaviors.setup(
          context -> {
            ClusterSharding.get(context.getSystem())
                .init(Entity.of(CART, it -> Behaviors.receiveMessage(this::add)));
            return Behaviors.empty();
          });
    }

    private Behavior<Add> add(Add add) {
      added.add(add.item());
      return Behaviors.same();
    }

    /** Sends one item per millisecond, through the two nodes that stay. */
    void sendFor(Simulation sim, int millis) {
      for (int i = 0; i < millis; i++) {
        var add = new Add(sent++);
        sim.node("n" + (1 + add.item() % 2))
            .call(
                "request",
                it ->
                    ClusterSharding.get(it).entityRefFor(CART, cartOf.apply(add.item())).tell(add));
        sim.runFor(ofMillis(1));
      }
    }
  }
}
