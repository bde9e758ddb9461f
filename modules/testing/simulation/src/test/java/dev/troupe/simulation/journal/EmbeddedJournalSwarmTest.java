package dev.troupe.simulation.journal;

import static dev.troupe.simulation.EnvironmentFault.BIT_ROT;
import static dev.troupe.simulation.EnvironmentFault.CHANGED_SETTINGS;
import static dev.troupe.simulation.EnvironmentFault.DISK_FILLS;
import static dev.troupe.simulation.EnvironmentFault.EMPTY_DISK;
import static dev.troupe.simulation.EnvironmentFault.IDLE_PERIOD;
import static dev.troupe.simulation.EnvironmentFault.LONG_OUTAGE;
import static dev.troupe.simulation.EnvironmentFault.OLD_DISK;
import static dev.troupe.simulation.EnvironmentFault.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.Tag;

/**
 * Runs entities, views and durable states on one node's embedded journal, under faults of the
 * process, the disk and the operator.
 *
 * <p>Nothing acknowledged is lost, nothing deleted returns, and no view skips an event. The disk is
 * the only copy, so once it is damaged, old data may be lost or fail to load; but what is read must
 * have been written, and everything acknowledged afterwards is guaranteed again.
 */
@Tag("swarm")
@Tag("slow")
class EmbeddedJournalSwarmTest {

  private static final int TICKS = 160;
  private static final Duration TICK = Duration.ofMillis(40);

  /** Pekko's circuit breaker stays open for 30 s. */
  private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(45);

  private static final int LARGEST_SEGMENT = 16 << 10;

  /** The situation that each regression seed without a mutant must reach. */
  private static final Map<Long, String> CASES =
      Map.of(9200090L, "damaged before opening", 9200225L, "full of corrupt data");

  private Simulation sim;
  private SimulatedNode node;
  private Workload workload;
  private Operator operator;
  private long damageAtLastStart;
  private boolean isDiskSmall;
  private boolean hasStreams;
  private boolean hasExited;

  @SimulationTest(
      seeds = 20,
      also = {9200090, 9200225},
      mustReach = {"DiskFullException", "ConsumerCutOffException", "imported", "offset-rejected"})
  void survivesEverything(long seed) throws IOException {
    var swarm = Swarm.of(seed);
    isDiskSmall = swarm.enabled("small-disk", 0.35);
    workload = new Workload(swarm, isDiskSmall, name -> sim.reached(name));
    var world =
        Simulation.seeded(seed)
            .config(settings(swarm))
            .settingsChanges(
                "troupe.journal.segment-size = 4KiB", "troupe.journal.checkpoint-interval = 2KiB")
            .disks(DiskSettings.SOLID_STATE.withCapacity(isDiskSmall ? 224 << 10 : 1 << 30))
            .maxDamagedNodes(1)
            .instantTestDiskAccess()
            .allowFailure(IOException.class)
            .onExit((exited, reason) -> hasExited = true)
            .node("n1", context -> start());
    try (var started = world.start()) {
      sim = started;
      node = sim.node("n1");
      operator = new Operator(node);
      sim.always("reads match the model", workload::checkNoViolation);
      swarm.injectFaults(
          sim,
          Nemesis.chaos()
              .with(
                  Fault.POWER_CUT,
                  Fault.KILL,
                  Fault.TORN_WRITE,
                  Fault.FAILING_FORCE,
                  Fault.FULL_DISK,
                  Fault.SLOW_DISK,
                  Fault.PAUSE,
                  Fault.SLOW_CPU,
                  Fault.CLOCK_JUMP)
              .every(Duration.ofSeconds(3))
              .lasting(Duration.ofMillis(200))
              .until(TICK.multipliedBy(TICKS))
              .mostDown(1),
          EnumSet.of(
              BIT_ROT,
              DISK_FILLS,
              EMPTY_DISK,
              OLD_DISK,
              CHANGED_SETTINGS,
              WRONG_CLOCK,
              IDLE_PERIOD,
              LONG_OUTAGE));
      runWorkload(swarm);
      sim.runUntilFaultsEnd();
      awaitHealth();
      checkDiskUse();
      if (CASES.containsKey(seed)) {
        sim.mustReach(CASES.get(seed));
      }
    }
  }

  private static String settings(Swarm swarm) {
    return """
        troupe.journal {
          segment-size = %d
          checkpoint-interval = %d
          consumer-lag = %d
          cleaner-threshold = 0.5
          reserve = 64KiB
        }
        """
        .formatted(
            swarm.pick("segment size", 4096, LARGEST_SEGMENT),
            swarm.pick("checkpoint interval", 1024, 32 << 10, 128 << 10),
            swarm.pick("consumer lag", 30_000, 1 << 30, 1 << 30));
  }

  private Behavior<?> start() {
    workload.nodeStarts();
    expectLossIfDamaged("damaged before starting");
    hasStreams = false;
    return Behaviors.ignore();
  }

  /** Opening the journal reveals the damage done since it was last opened. */
  private void expectLossIfDamaged(String situation) {
    if (sim != null && damage() > damageAtLastStart) {
      sim.reached(situation);
      damageAtLastStart = damage();
      workload.dataLost();
    }
  }

  private void onNode(Consumer<ActorSystem<?>> work) {
    if (node.isPaused()) {
      return;
    }
    node.call(
        "work",
        system -> {
          if (!hasStreams) {
            expectLossIfDamaged("damaged before opening"); // The journal opens on first use.
            // Starting streams blocks, so it must happen before any callback needs them.
            SystemMaterializer.get(system).materializer();
            hasStreams = true;
          }
          work.accept(system);
        });
  }

  private long damage() {
    return sim.timesReached(BIT_ROT.name())
        + sim.timesReached(EMPTY_DISK.name())
        + sim.timesReached(OLD_DISK.name());
  }

  private boolean hasRotted() {
    return sim.timesReached(BIT_ROT.name()) > 0;
  }

  private void runWorkload(Swarm swarm) throws IOException {
    RandomGenerator random = swarm.random("operator");
    boolean imports = swarm.enabled("import", 0.3);
    for (int tick = 0; tick < TICKS; tick++) {
      sim.runUntil(Duration.ofDays(8), () -> !sim.isIdle());
      onNode(workload::tick);
      sim.runFor(TICK);
      restartIfExited();
      if (imports && random.nextInt(TICKS / 2) == 0 && node.isUp() && !hasRotted()) {
        node.kill();
        operator.exportAndImport();
        sim.reached("imported");
        node.restart();
      }
    }
  }

  /** Only bit rot may keep a journal from opening. It is then repaired, or else replaced. */
  private void restartIfExited() throws IOException {
    if (hasExited && !node.isUp()) {
      hasExited = false;
      var failure = operator.openFailure();
      assertThat(failure.filter(it -> !hasRotted())).as("an undamaged journal opens").isEmpty();
      if (failure.isPresent()) {
        operator.repair();
        sim.reached(operator.openFailure().isEmpty() ? "repaired" : "replaced");
        operator.openFailure().ifPresent(still -> node.disk().replace());
        workload.dataLost();
      }
      node.restart();
    }
  }

  private void awaitHealth() throws IOException {
    workload.verifyEntities();
    sim.healthCheck("the journal accepts writes", workload::acceptsWrites)
        .healthCheck("all entities recover", () -> workload.hasRecoveredAll() || hasRotted())
        .healthCheck("all views catch up", () -> workload.areViewsCaughtUp() || hasRotted());
    for (long second = 0;
        second < HEALTHY_WITHIN.toSeconds() && (second < 3 || !isHealthy());
        second++) {
      onNode(system -> workload.settle(system, damage() > 0));
      sim.runFor(Duration.ofSeconds(1));
      restartIfExited();
      if (second == HEALTHY_WITHIN.toSeconds() / 2 && isFullOfCorruptData()) {
        sim.reached("full of corrupt data");
        node.kill();
        node.disk().replace(); // as the error advises
        workload.dataLost();
        node.restart();
      }
    }
    sim.awaitHealth(Duration.ofMillis(100));
  }

  /** An entity that cannot recover deletes nothing, and corrupt segments are kept for repair. */
  private boolean isFullOfCorruptData() {
    return isDiskSmall && !workload.acceptsWrites() && sim.timesReached("CorruptLogException") > 0;
  }

  private boolean isHealthy() {
    return workload.acceptsWrites()
        && (hasRotted() || workload.hasRecoveredAll() && workload.areViewsCaughtUp());
  }

  /** After data loss the model does not know what is live. */
  private void checkDiskUse() throws IOException {
    if (damage() == 0) {
      long slack = 3 * (LARGEST_SEGMENT + workload.maxWriteBytes());
      assertThat(operator.usedBytes(Operator.JOURNAL))
          .as("disk use of the journal")
          .isLessThan(2 * workload.liveBytes() + slack);
      assertThat(operator.usedBytes(Operator.STATES))
          .as("disk use of the durable states")
          .isLessThan(2 * workload.liveStateBytes() + slack);
    }
  }
}
