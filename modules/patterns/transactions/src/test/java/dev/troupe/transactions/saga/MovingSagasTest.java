package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.trace.Trace;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.example.FailoverOwners;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sagas fail over from a lost node when all nodes share a journal. */
@Tag("sweep")
class MovingSagasTest {

  private static final List<String> HOMES = List.of("sagas", "stock", "payments", "shipping");
  private static final int ORDERS = 12;

  private final Customer.Observations observed = new Customer.Observations();

  /** The node on which each owner was last started. */
  private final TreeMap<String, String> places = new TreeMap<>();

  private final List<TraceEvent> told = new ArrayList<>();

  private Behavior<?> home(String place, NodeContext home) {
    String name = home.id().name();
    places.put(name, place);
    return name.equals("sagas")
        ? SagaOrchestrator.create(
            home,
            ShardDriver.settings(
                "owners { stock = stock, payments = payments, shipping = shipping }, shards = 2"),
            Definitions.of(Shop.ORDER))
        : Service.create(home, name, new Service.Faults());
  }

  private Behavior<?> node(NodeContext node) {
    String place = node.id().name();
    Trace trace = (what, details) -> told.add(TraceEvent.of(0, place, what, details));
    return Behaviors.setup(
        context -> {
          FailoverOwners.start(context.getSystem(), HOMES, home -> home(place, home), trace);
          if (place.equals("n1") || place.equals("n2")) { // one of them stays
            var live = LiveNode.of(node.id(), context.getSystem(), Trace.none());
            context.spawn(Customer.create(live, observed), "customer");
          }
          return Behaviors.empty();
        });
  }

  private Simulation world(long seed, String journal) {
    return Simulation.seeded(seed)
        .nodes(5, this::node)
        .config(
            """
            pekko.actor.provider = cluster
            pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
            pekko.cluster.split-brain-resolver { active-strategy = static-quorum, static-quorum.quorum-size = 3, stable-after = 7s }
            pekko.persistence.journal.plugin = %s
            pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
            troupe.replicated-log { heartbeat-interval = 500ms, min-election-timeout = 2s, max-election-timeout = 4s, lease = 1800ms }
            troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3, node-n4, node-n5], groups = 1 }
            """
                .formatted(journal))
        .allowFailure(JournalFailureException.class)
        .start();
  }

  /** Permanently stops the orchestrator's node while orders are in flight. */
  private void loseTheNodeOfTheSagas(Simulation sim) {
    sim.eventually(Duration.ofSeconds(60), "homes are there", () -> places.size() == HOMES.size());
    for (int i = 1; i <= ORDERS; i++) {
      long number = i;
      sim.after(
          Duration.ofMillis(100L * i), () -> observed.placed.put(ShardDriver.id(number), false));
    }
    sim.eventually(
        Duration.ofSeconds(60), "an order is placed", () -> observed.placed.containsValue(true));
    sim.node(places.get("sagas")).crash();
  }

  @Tag("slow")
  @SimulationTest(seeds = 3)
  void sagasFailOverWithoutRepeatingSteps(long seed) {
    try (var sim = world(seed, "troupe.cluster-journal")) {
      loseTheNodeOfTheSagas(sim);
      boolean rest = sim.runUntil(Duration.ofMinutes(4), observed::isSettled);
      assertThat(rest).as("all orders end: %s", observed).isTrue();
      assertThat(observed.lost).isFalse();
      assertThat(observed.standings.values()).hasSize(ORDERS).allMatch(it -> it.status().ended());
      var records = told.stream().filter(it -> it.what().equals("service-decided"));
      assertThat(records.map(it -> it.text("deed") + it.text("undo")))
          .hasSizeGreaterThan(ORDERS)
          .doesNotHaveDuplicates();
    }
  }

  /** Shows why failover needs the cluster journal. */
  @Tag("slow")
  @Test
  void failoverLosesSagasWithoutASharedJournal() {
    try (var sim = world(1, "troupe.journal")) {
      loseTheNodeOfTheSagas(sim);
      sim.runUntil(Duration.ofMinutes(4), () -> observed.lost);
      assertThat(observed.lost).isTrue();
    }
  }
}
