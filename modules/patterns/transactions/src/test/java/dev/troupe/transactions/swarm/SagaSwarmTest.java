package dev.troupe.transactions.swarm;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.UserCode;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;

/**
 * Runs orchestrated sagas, a choreography or an outbox on three servers, under a random subset of
 * all faults, with hostile input and small limits. Within three minutes after the faults end, all
 * accepted work must have finished and new work must succeed.
 *
 * <p>Each node has the only copy of its data. So after a disk has lost data, only the work that is
 * submitted later is checked, and the operator gets time to abandon stalled sagas.
 */
@Tag("swarm")
@Tag("sweep")
class SagaSwarmTest {

  private static final Nemesis FAULTS = Nemesis.chaos().every(Duration.ofSeconds(8)).mostDown(3);

  private static final String CLUSTER_JOURNAL =
      """
      pekko.actor.provider = cluster
      pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 1 }
      troupe.outbox.read-journal = troupe.cluster-read-journal
      """;

  /** Actors that recover before the cluster has formed would time out. */
  private static final Duration CLUSTER_FORMS = Duration.ofMillis(15_500);

  /** The situation that each regression seed without a mutant must reach. */
  private static final Map<Long, String> CASES =
      Map.of(7100160L, "parked saga cannot be resumed", 976049L, "late retry confirmed");

  private Simulation sim;
  private Workload workload;
  private boolean sharesJournal;
  private boolean faultsEnded;

  @SimulationTest(
      seeds = 30,
      also = {7100160, 8100217, 9400051, 40066, 40667, 976049},
      mustReach = {
        "COMPLETED",
        "COMPENSATED",
        "saga-resumed",
        "reserve retried when done",
        "charge retried when done",
        "overloaded",
        "evicted",
        "input rejected",
        "outbox-dead-letter",
        "duplicate",
        "CHANGED_SETTINGS",
        "EMPTY_DISK"
      })
  @Tag("slow")
  void survivesEverything(long seed) {
    var swarm = Swarm.of(seed);
    sharesJournal = swarm.enabled("cluster-journal", 0.1);
    boolean evicts = swarm.enabled("few-finished");
    String pattern = swarm.pick("pattern", "orchestration", "choreography", "outbox");
    workload =
        switch (pattern) {
          case "orchestration" -> new SagaWorkload(swarm, false, evicts);
          case "choreography" -> new SagaWorkload(swarm, true, evicts);
          default -> new OutboxWorkload(swarm);
        };
    try (var started = world(seed, swarm, evicts).start()) {
      sim = started;
      workload.attach(sim);
      sim.healthCheck("all nodes run", () -> nodesDown() == 0);
      if (sharesJournal) {
        // The cluster journal has its own sweep. Its heartbeats make long faults too expensive.
        sim.runFor(CLUSTER_FORMS.plusSeconds(1));
        swarm.injectFaults(
            sim,
            FAULTS.with(Fault.SLOW_DISK, Fault.SLOW_LINK, Fault.PAUSE).until(Duration.ofSeconds(8)),
            EnumSet.range(EnvironmentFault.CALLBACK_THROWS, EnvironmentFault.SUPERVISOR_RESTART));
      } else {
        swarm.injectFaults(sim, FAULTS, EnumSet.allOf(EnvironmentFault.class));
      }
      checkRecovery();
      if (CASES.containsKey(seed)) {
        sim.mustReach(CASES.get(seed));
      }
      if (!sharesJournal && sim.damagedNodes().isEmpty()) {
        sim.awaitDiskUseWithin(Duration.ofMinutes(1), node -> 64 * 1024 + workload.liveBytes());
      }
    }
  }

  @SimulationTest(
      seeds = 12,
      mustReach = {
        "COMPLETED",
        "COMPENSATED",
        "several nodes down",
        "reserve retried when done",
        "charge retried when done"
      })
  @Tag("slow")
  void sagasOfDistantNodesSurviveOverlappingFailures(long seed) {
    var swarm = Swarm.of(seed).without("corruption");
    workload = new SagaWorkload(swarm, false, false);
    var latency = Latency.between(Duration.ofMillis(50), Duration.ofMillis(150));
    var links = LinkSettings.LOCAL_NETWORK.withLatency(latency);
    try (var started = world(seed, swarm, false).links(links).start()) {
      sim = started;
      workload.attach(sim);
      sim.healthCheck("all nodes run", () -> nodesDown() == 0);
      sim.nemesis(FAULTS);
      if (sim.runUntil(FAULTS.until(), () -> nodesDown() >= 2)) {
        sim.reached("several nodes down");
      }
      checkRecovery();
    }
  }

  private long nodesDown() {
    return sim.nodes().stream().filter(node -> !node.isUp()).count();
  }

  private void checkRecovery() {
    sim.runUntilFaultsEnd();
    faultsEnded = true;
    sim.runFor(Duration.ofSeconds(1));
    workload.faultsEnded();
    sim.runFor(Duration.ofSeconds(12));
    sim.awaitHealth(Duration.ofMinutes(sim.damagedNodes().isEmpty() ? 3 : 20));
    workload.check();
  }

  private SimulationBuilder world(long seed, Swarm swarm, boolean evicts) {
    var world =
        Simulation.seeded(seed)
            .config(limits(swarm, evicts) + (sharesJournal ? CLUSTER_JOURNAL : ""))
            .settingsChanges("app.release = 2", "troupe.saga.shards = 3", "troupe.saga.shards = 1")
            .check(Check.values())
            .allowFailure(UserCode.InjectedFailure.class)
            .idlePeriod(Duration.ofMinutes(5))
            .longAbsence(Duration.ofMinutes(2))
            .onExit(this::exited);
    if (swarm.enabled("corruption")) {
      // A journal that detects corruption must stop its actors; the orchestrator wraps the cause.
      world.allowFailure(JournalFailureException.class).allowFailure(IllegalStateException.class);
    } else {
      swarm.without(EnvironmentFault.BIT_ROT.name());
    }
    return world.nodes(3, this::server).client("web", this::client);
  }

  private static String limits(Swarm swarm, boolean evicts) {
    return """
        app.release = 1
        troupe.journal { segment-size = 8KiB, checkpoint-interval = 8KiB }
        troupe.saga {
          owners { stock = n2, payments = n3, mail = n3 }
          shards = %d, max-running = %d, max-finished = %d, max-recovering = %d, snapshot-every = 10
          sessions { window = 10s, longest-retry = 5s, max-clients = %d }
        }
        troupe.calls.abandon-after = 1s
        troupe.outbox {
          max-in-flight = %d, max-waiting = %d, snapshot-every = 10
          timeout = 1s, max-attempts = 20, exponential-max-wait-duration = 2s
        }
        """
        .formatted(
            swarm.pick("shards", 1, 2),
            swarm.pick("max-running", 10, 1_000),
            evicts ? 3 : 1_000,
            swarm.pick("max-recovering", 1, 10),
            swarm.enabled("few-clients", 0.4) ? 6 : 100_000,
            swarm.pick("max-in-flight", 2, 16),
            swarm.pick("max-waiting", 8, 10_000));
  }

  /** A process supervisor, and an operator who replaces a damaged disk that prevents a start. */
  private void exited(SimulatedNode node, String reason) {
    if (faultsEnded && sim.damagedNodes().contains(node.id())) {
      node.disk().replace();
    }
    sim.after(Duration.ofSeconds(1), () -> restart(node));
  }

  private void restart(SimulatedNode node) {
    if (!sim.isIdle()) {
      node.restart();
    }
  }

  private boolean isForming() {
    return sharesJournal && (sim == null || sim.time().compareTo(CLUSTER_FORMS) <= 0);
  }

  private Behavior<String> server(NodeContext node) {
    return Behaviors.setup(
        context -> {
          if (isForming()) {
            context.scheduleOnce(CLUSTER_FORMS, context.getSelf(), "start");
          } else {
            workload.startServer(node, context);
          }
          return Behaviors.receive(String.class)
              .onAnyMessage(
                  start -> {
                    workload.startServer(node, context);
                    return Behaviors.same();
                  })
              .onSignal(Terminated.class, child -> Behaviors.stopped())
              .build();
        });
  }

  private Behavior<String> client(NodeContext node) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  workload.startClient(node, context);
                  timers.startTimerWithFixedDelay("tick", Duration.ofSeconds(1));
                  return Behaviors.receiveMessage(
                      tick -> {
                        if (!sim.isIdle() && !isForming()) {
                          workload.tick();
                        }
                        return Behaviors.same();
                      });
                }));
  }
}
