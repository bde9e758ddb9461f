package dev.troupe.starter;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.Wire;
import dev.troupe.membership.Membership;
import dev.troupe.replication.Replication;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Tag;

/**
 * Restarts every node, each as soon as the journal's status is clean. No request on another node
 * fails, no coordinator, entity, step or job runs twice, and no warning is logged.
 */
@Tag("slow")
@Tag("sweep")
class RolloutSwarmTest {
  private static final EntityTypeKey<Touch> CART = EntityTypeKey.create(Touch.class, "cart");

  record Touch(String order) implements Wire {}

  @SimulationTest(seeds = 2)
  void rolloutWithoutAPauseFailsNoRequestAndRunsNothingTwice(long seed) {
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    var app = new Application();
    String profile = random.nextInt(4) == 0 ? "troupe-failover-slow.conf" : "troupe.conf";
    String settings =
        """
        include required(classpath("troupe.conf"))
        include required(classpath("%s"))
        troupe { voters = [n1, n2, n3], store.nodes = [n1, n2, n3] }
        pekko.loglevel = WARNING
        """
            .formatted(profile);
    int size = random.nextInt(3, 5);
    try (var sim =
        Simulation.seeded(seed).config(settings).nodes(size, it -> app.guardian()).start()) {
      Calls.awaitCleanStatus(sim);
      sim.runFor(ofSeconds(3));
      sim.always("one coordinator", () -> sim.cluster().singleton("cartCoordinator").size() <= 1);
      sim.always("no entity twice", () -> sim.cluster().entitiesRunningTwice().isEmpty());
      var names = new ArrayList<>(sim.nodes().stream().map(it -> it.id().name()).toList());
      app.serving.addAll(names);
      app.sendEvery(ofMillis(700), sim, random);
      if (random.nextBoolean()) { // or else the oldest first, which is the hardest order
        Collections.shuffle(names, random);
      }
      for (String name : names) {
        app.serving.remove(name);
        sim.eventually(Calls.TIMEOUT, "its replies", () -> !app.pending.containsValue(name));
        Calls.stop(sim, name);
        sim.runFor(ofMillis(random.nextInt(5000))); // the start of a JVM
        sim.node(name).restart();
        Calls.awaitCleanStatus(sim);
        app.serving.add(name);
      }
      app.serving.clear();
      sim.eventually(Calls.TIMEOUT, "all replies", app.pending::isEmpty);
      assertThat(app.replies).allSatisfy(it -> assertThat(it).isCompleted());
      sim.eventually(Calls.TIMEOUT, "all work", () -> app.effects.size() >= 3 * app.orders);
      assertThat(app.effects).hasSize(3 * app.orders).doesNotHaveDuplicates();
      assertThat(sim.log()).filteredOn(it -> it.matches("\\s*\\S+ \\S+ (WARN|ERROR) .*")).isEmpty();
      sim.runFor(ofSeconds(3)); // for the gossip of the last node
      var leaders =
          names.stream()
              .map(it -> Calls.await(sim, it, system -> Membership.get(system).current()).leader());
      assertThat(leaders.distinct()).containsExactly(Optional.of(names.getFirst()));
    }
  }

  private static final class Application {
    final Set<String> serving = new TreeSet<>();

    /** The node of each open request. */
    final Map<String, String> pending = new TreeMap<>();

    final List<CompletableFuture<?>> replies = new ArrayList<>();
    final List<String> effects = new ArrayList<>();
    int orders;

    private final Map<String, Sagas<String>> sagas = new TreeMap<>();

    Behavior<Void> guardian() {
      return Behaviors.setup(
          context -> {
            var system = context.getSystem();
            ClusterSharding.get(system)
                .init(Entity.of(CART, it -> Behaviors.receiveMessage(this::touch)));
            var flow = new SagaFlow<>("order", 1, String.class);
            flow.run("charge", it -> slowly(system, "charge " + it.data())).asPivot();
            sagas.put(system.address().toString(), Transactions.get(system).sagas(flow));
            CoordinationService.get(system)
                .jobQueue("mail", String.class)
                .withConcurrency(8)
                .process(it -> slowly(system, "mail " + it.payload()));
            Consensus.get(system).stateMachine("laps", new Relay.Lap(0), Relay.SetLap.class);
            Replication.get(system);
            Membership.get(system);
            return Behaviors.empty();
          });
    }

    private Behavior<Touch> touch(Touch touch) {
      effects.add("touch " + touch.order());
      return Behaviors.same();
    }

    private CompletionStage<Done> slowly(ActorSystem<?> system, String effect) {
      effects.add(effect);
      return Patterns.after(ofMillis(800), system, () -> completedStage(Done.done()));
    }

    void sendEvery(Duration interval, Simulation sim, Random random) {
      if (!serving.isEmpty()) {
        String node = List.copyOf(serving).get(random.nextInt(serving.size()));
        String order = "order-" + ++orders;
        pending.put(order, node);
        replies.add(
            Calls.send(sim, node, it -> order(it, order))
                .whenComplete((done, failure) -> pending.remove(order)));
        sim.after(interval, () -> sendEvery(interval, sim, random));
      }
    }

    /** Uses each extension once. */
    private CompletionStage<Void> order(ActorSystem<?> system, String order) {
      String cart = "cart-" + orders % 20;
      ClusterSharding.get(system).entityRefFor(CART, cart).tell(new Touch(order));
      var coordination = CoordinationService.get(system);
      List<CompletionStage<?>> requests =
          List.of(
              sagas
                  .get(system.address().toString())
                  .run(order, order, ofSeconds(20))
                  .thenAccept(it -> assertThat(it.status()).isEqualTo(SagaStatus.COMPLETED)),
              coordination.jobQueue("mail", String.class).enqueue(order),
              coordination.keys(String.class).put(cart, order),
              coordination.withLock(order, ofSeconds(10), lock -> completedStage(order)),
              Consensus.get(system)
                  .stateMachine("laps", new Relay.Lap(0), Relay.SetLap.class)
                  .submit(new Relay.SetLap(orders)),
              Replication.get(system).store("carts", String.class).update(order, old -> cart));
      return CompletableFuture.allOf(
          requests.stream()
              .map(CompletionStage::toCompletableFuture)
              .toArray(CompletableFuture<?>[]::new));
    }
  }
}
