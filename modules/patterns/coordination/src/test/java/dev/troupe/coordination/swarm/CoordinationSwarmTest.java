package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.lease.Lease;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.explain.ElectionAudit;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;

/**
 * Runs a random subset of all coordination patterns under a random subset of all faults. Safety is
 * checked throughout. After the faults stop, full health must return within a minute and survive a
 * rolling restart, and the state must shrink to the live data.
 */
@Tag("swarm")
@Tag("sweep")
class CoordinationSwarmTest {

  private static final Duration RECOVERY = Duration.ofSeconds(60);
  private static final Duration TICK = Duration.ofMillis(500);

  /** Two snapshots of the largest state that the workloads build, and the log between them. */
  private static final long MAX_DISK_BYTES = 12 << 20;

  private static final Map<Long, String> CASES =
      Map.of(979088L, "delayed-by-a-wrong-calendar", 979202L, "aged-by-a-wrong-calendar");

  @Tag("slow")
  @SimulationTest(
      seeds = 12,
      also = {620162, 979088, 979202},
      mustReach = {
        "leader-changed",
        "limit-reached",
        "compacted",
        "paged",
        "job-retried",
        "retry-after-ten-days",
        "retry-after-a-reverted-release"
      })
  void survivesEverything(long seed) {
    var swarm = Swarm.of(seed);
    var cluster = new Cluster(Simulation.seeded(seed), swarm);
    try (var sim = cluster.simulation()) {
      try {
        run(swarm, cluster, sim);
        if (CASES.containsKey(seed)) {
          sim.mustReach(CASES.get(seed));
        }
      } catch (AssertionError failure) {
        // An old copy of a disk keeps its vote if its quorum cannot know. Demand proof.
        if (sim.timesReached(EnvironmentFault.OLD_DISK.name()) == 0
            || !ElectionAudit.canExplain(failure)
            || !electsUnsafely(seed)) {
          throw failure;
        }
        sim.reached(ElectionAudit.EXCUSED);
      }
    }
  }

  /** While n1 is down, n2 forgets what it committed with n1, and elects a leader with n3. */
  @Tag("slow")
  @SimulationTest(seeds = 2)
  void memberWhoseSnapshotHasLostEntriesReportsTheLoss(long seed) {
    var cluster = new Cluster(Simulation.seeded(seed), Swarm.of(seed));
    try (var sim = cluster.simulation()) {
      cluster.awaitHealth(RECOVERY);
      sim.node("n3").kill();
      var oldDisk = sim.node("n2").disk().backup();
      var grant = new Lease.Grant(Cluster.CLIENT, Cluster.LEASE.toMillis());
      for (int i = 0; i < 250; i++) { // more than any snapshot interval
        cluster.reply(grant);
      }
      sim.node("n1").kill();
      sim.node("n2").kill();
      sim.node("n2").disk().restore(oldDisk);
      for (int election = 0; election < 3; election++) { // for a term above that of n1
        for (String voter : List.of("n2", "n3")) {
          sim.node(voter).kill();
          sim.node(voter).restart();
        }
        sim.runFor(Duration.ofSeconds(5));
      }
      sim.node("n1").restart();

      assertThatThrownBy(() -> sim.runFor(RECOVERY))
          .hasMessageContaining("The group has lost committed entries");
    }
  }

  /** Replays the seed with the protocol trace. */
  private static boolean electsUnsafely(long seed) {
    var audit = new ElectionAudit();
    var swarm = Swarm.of(seed);
    var cluster =
        new Cluster(
            Simulation.seeded(seed).config(ElectionAudit.SETTINGS).onEvent(audit::record), swarm);
    try (var sim = cluster.simulation()) {
      run(swarm, cluster, sim);
    } catch (AssertionError expected) {
      // The run ends as it did before.
    }
    return audit.foundUnavoidableUnsafeElection();
  }

  private static void run(Swarm swarm, Cluster cluster, Simulation sim) {
    var workloads = new ArrayList<Workload>();
    var clock = new MedianClock(sim);
    add(workloads, swarm.enabled("election"), () -> new ElectionWorkload(cluster));
    add(workloads, swarm.enabled("leases"), () -> new LeaseWorkload(cluster));
    add(workloads, swarm.enabled("keys"), () -> new KeyWorkload(cluster));
    add(workloads, swarm.enabled("registry", 0.3), () -> new RegistryWorkload(cluster));
    add(workloads, swarm.enabled("jobs"), () -> new JobWorkload(cluster, clock));
    add(workloads, swarm.enabled("rate-limit", 0.3), () -> new RateLimitWorkload(cluster));
    add(workloads, swarm.enabled("hostile", 0.4), () -> new HostileWorkload(cluster));
    add(workloads, swarm.enabled("late-retry"), () -> new LateRetryWorkload(cluster, clock));
    cluster.awaitHealth(RECOVERY);

    swarm.injectFaults(
        sim,
        Nemesis.chaos().until(Duration.ofSeconds(20)).lasting(Duration.ofSeconds(3)),
        EnumSet.allOf(EnvironmentFault.class));
    for (int tick = 0; tick < 40; tick++) {
      workloads.forEach(Workload::step);
      sim.runFor(TICK);
      cluster.skipIdleTime();
    }
    sim.runUntilFaultsEnd();

    cluster.replaceUnreadableDisks();
    cluster.awaitHealth(RECOVERY);
    workloads.forEach(Workload::repair);
    workloads.forEach(workload -> workload.verify(RECOVERY));

    cluster.stopApplications();
    cluster.restartOneByOne(RECOVERY);
    workloads.forEach(Workload::verifyDurable);
    cluster.eventually(
        RECOVERY, "all leases have expired", new Lease.Browse(0, 10), page -> page.total() == 0);
    sim.awaitDiskUseWithin(RECOVERY, node -> MAX_DISK_BYTES);
  }

  private static void add(List<Workload> workloads, boolean enabled, Supplier<Workload> workload) {
    if (enabled) {
      workloads.add(workload.get());
    }
  }
}
