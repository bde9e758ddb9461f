package dev.troupe.clusterjournal.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.ClusterReadJournal;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shop with the parts of Pekko's shopping cart sample, on three nodes and no database. */
@Tag("sweep")
class ShopTest {

  private static final Duration PACE = Duration.ofMillis(200);
  private static final Duration TROUBLE = Duration.ofSeconds(150);

  /** Resolver, probe and the hand-over of shards may have to wait one after the other. */
  private static final Duration HEALING = Duration.ofMinutes(3);

  private final Customers customers = new Customers();
  private int turn;

  @Tag("slow")
  @SimulationTest(
      seeds = 2,
      mustReach = {"kill", "pause", "ended"})
  void nothingIsLostAndEachEventIsCountedOnce(long seed) {
    try (var sim = world(seed).start()) {
      shopUntilThePowerFails(sim);
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.KILL, Fault.POWER_CUT, Fault.PARTITION, Fault.PAUSE)
              .every(Duration.ofSeconds(50))
              .lasting(Duration.ofSeconds(15))
              .until(TROUBLE));
      shop(sim, TROUBLE, customers::next);
      checkOutAndAudit(sim);
    }
  }

  @Tag("slow")
  @Test
  void twinWithoutFsyncLosesAcknowledgedWrites() {
    // Without fsync, members also lose entries that they acknowledged, and so their votes.
    var twin = world(1).config("troupe.journal.fsync = never");
    try (var sim = twin.allowFailure(IllegalStateException.class).start()) {
      shopUntilThePowerFails(sim);
      sim.runFor(Duration.ofSeconds(10));
      var all = List.of("node-n1", "node-n2", "node-n3");
      sim.node("n1").call("force", it -> JournalAdmin.get(it).forceNewCluster(all, false));
      shop(sim, Duration.ofSeconds(20), customers::next);
      assertThatThrownBy(() -> checkOutAndAudit(sim)).hasMessageContaining("and lost");
    }
  }

  private static SimulationBuilder world(long seed) {
    return Simulation.seeded(seed)
        .nodes(3, ShopTest::node)
        .config(
            """
            pekko.actor.provider = cluster
            troupe.cluster.watchdog = on
            pekko.cluster {
              downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
              min-nr-of-members = 2
              split-brain-resolver { stable-after = 7s, active-strategy = static-quorum, static-quorum.quorum-size = 2 }
            }
            pekko.persistence.journal.plugin = troupe.cluster-journal
            pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
            pekko.persistence.state.plugin = troupe.cluster-state-store
            troupe.replicated-log { heartbeat-interval = 500ms, min-election-timeout = 2s, max-election-timeout = 4s, lease = 1800ms }
            troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 2, snapshot-every = 16KiB }
            troupe.cluster-read-journal.poll-interval = 2s
            """)
        .allowFailure(JournalFailureException.class)
        .onExit((node, why) -> node.restart());
  }

  private static Behavior<?> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          Cart.start(context.getSystem());
          Popularity.start(context.getSystem());
          return Behaviors.empty();
        });
  }

  private void shopUntilThePowerFails(Simulation sim) {
    untilWhole(sim);
    shop(sim, Duration.ofSeconds(30), customers::next);
    sim.nodes().forEach(SimulatedNode::crash);
    sim.nodes().forEach(SimulatedNode::restart);
    untilWhole(sim);
  }

  /** Sends requests to each cart through each node in turn, without waiting for replies. */
  private void shop(Simulation sim, Duration time, Function<String, Change> wish) {
    for (long left = time.dividedBy(PACE); left > 0; left--, turn++) {
      String cart = Customers.CARTS.get(turn % Customers.CARTS.size());
      Change change = wish.apply(cart);
      sim.nodes()
          .get(turn / 4 % 3) // out of step with the carts and their changes
          .call(
              "shop",
              system -> Cart.ask(system, cart, change).thenAccept(it -> customers.hear(cart, it)));
      sim.runFor(PACE);
    }
  }

  private void checkOutAndAudit(Simulation sim) {
    Duration end = sim.time().plus(HEALING);
    while (!customers.haveCheckedOut()) {
      assertThat(sim.time()).as("time at which a cart is still open").isLessThan(end);
      shop(sim, Duration.ofSeconds(3), customers::next); // an empty one is not checked out
      shop(sim, Duration.ofSeconds(1), cart -> new Change.CheckOut());
    }
    var all = new ArrayList<Change>();
    for (String cart : Customers.CARTS) {
      List<Change> events = read(sim, system -> events(system, cart));
      customers.assertAgree(cart, events);
      all.addAll(events);
    }
    while (views(sim).stream().mapToInt(Popularity.View::events).sum() < all.size()
        && sim.time().compareTo(end) < 0) {
      sim.runFor(Duration.ofSeconds(3));
    }
    Customers.assertCounted(all, views(sim));
  }

  private static CompletionStage<List<Change>> events(ActorSystem<?> system, String cart) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
        .currentEventsByPersistenceId(Cart.id(cart).id(), 1, Long.MAX_VALUE)
        .map(Cart::change)
        .runWith(Sink.seq(), system);
  }

  private static List<Popularity.View> views(Simulation sim) {
    return Cart.TAGS.stream()
        .map(tag -> read(sim, system -> Popularity.read(system, tag)))
        .toList();
  }

  /** Uses the first node that replies, because the liveness probe may still stop one. */
  private static <T> T read(Simulation sim, Function<ActorSystem<?>, CompletionStage<T>> question) {
    untilWhole(sim);
    var answers = new ArrayList<T>();
    for (SimulatedNode node : sim.nodes()) {
      node.call("read", system -> question.apply(system).thenAccept(answers::add));
    }
    sim.eventually(Duration.ofSeconds(10), "a whole cluster answers", () -> !answers.isEmpty());
    return answers.getFirst();
  }

  private static void untilWhole(Simulation sim) {
    sim.eventually(HEALING, "the cluster is whole", sim.cluster()::isWhole);
  }
}
