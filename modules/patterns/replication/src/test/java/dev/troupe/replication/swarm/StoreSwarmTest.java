package dev.troupe.replication.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.swarm.StoreClient.Workload;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.HostileInput;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DeathPactException;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;

/**
 * Runs the store under a random subset of all faults, ring changes, workload features and limits.
 * Every read is checked against a model. After the faults stop, the ring must settle, replicas must
 * converge, and no hint, mark or tombstone may remain, and disk use must be proportional to the
 * live data. Then it must recover once more, from a damaged hint.
 *
 * <p>At most one node loses data at a time, which is what quorums of three replicas survive. A node
 * that returns with an older disk cannot know it, so from then on reads may be stale; but no write
 * that a quorum acknowledged may be lost.
 */
@Tag("swarm")
@Tag("slow")
@Tag("sweep")
class StoreSwarmTest {

  private static final Duration FAULTS = Duration.ofSeconds(20);

  /** A tombstone lives for up to twice its grace period of 30 s. */
  private static final Duration RECOVERY = Duration.ofSeconds(120);

  private static final int MAX_KEY_BYTES = 64;

  @SimulationTest(
      seeds = 8,
      also = {8200221, 8200456, 8200789},
      mustReach = {
        "Written",
        "Found",
        "Refused",
        "damaged-hint-detected",
        "hints-replayed",
        "hints-left-over",
        "homes-settled",
        "keys-forgotten",
        "partition-taken"
      })
  void survivesEverything(long seed) {
    var swarm = Swarm.of(seed);
    var cluster = new StoreCluster(swarm);
    var model = new StoreModel();
    int partitions = swarm.pick("partitions", 1, 3, 5);
    int maxValueBytes = swarm.enabled("large-values", 0.1) ? 65_536 : 1_500;
    try (var sim = cluster.start(world(seed, swarm, cluster, partitions, maxValueBytes))) {
      sim.runFor(Duration.ofSeconds(2));
      var clients = new ArrayList<StoreClient>();
      for (Workload workload : workloads(swarm, maxValueBytes)) {
        clients.add(
            new StoreClient(
                sim, cluster, model, workload, swarm.random("client " + clients.size())));
      }
      clients.forEach(StoreClient::next);
      if (cluster.isAgreed) {
        cluster.operate();
      }
      var nemesis =
          Nemesis.chaos().every(Duration.ofSeconds(8)).lasting(Duration.ofSeconds(2)).until(FAULTS);
      swarm.injectFaults(sim, nemesis, EnumSet.allOf(EnvironmentFault.class));
      sim.runUntilFaultsEnd();
      cluster.endFaults();
      clients.forEach(StoreClient::stop);
      awaitHealth(sim, new StoreHealth(cluster, partitions));
      model.keys().forEach(key -> checkFinalValue(cluster, model, key));
      checkDiskUse(sim, cluster, partitions, maxValueBytes);

      DamagedHint.inject(sim, cluster, partitions);
      awaitHealth(sim, new StoreHealth(cluster, partitions));
      model.keys().forEach(key -> checkFinalValue(cluster, model, key));
    }
  }

  private static SimulationBuilder world(
      long seed, Swarm swarm, StoreCluster cluster, int partitions, int maxValueBytes) {
    return Simulation.seeded(seed)
        .config(
            """
            troupe.store {
              nodes = %s, partitions = %d, timeout = 1s, read-repair = %s, snapshot-every = %d
              max-key-bytes = %d, max-value-bytes = %d, max-sibling-bytes = %d, max-requests = %d
            }
            troupe.hints {
              window = %s, timeout = 500ms, retry-interval = 1s, page-hints = %d, max-buffered-bytes = %d, max-marks = %d
            }
            troupe.journal { segment-size = 8KiB, checkpoint-interval = 8KiB }
            troupe.anti-entropy { interval = 5s, tombstone-ttl = 30s }
            """
                .formatted(
                    cluster.members(),
                    partitions,
                    swarm.pick("read repair", "off", "background", "blocking"),
                    swarm.pick("snapshot interval", 10, 1000),
                    MAX_KEY_BYTES,
                    maxValueBytes,
                    maxSiblingBytes(maxValueBytes),
                    swarm.pick("requests", 2, 2000),
                    swarm.enabled("expiring-hints") ? "2s" : "10s",
                    swarm.pick("hints per page", 2, 1000),
                    swarm.enabled("hint-overflow", 0.3) ? 1000 : 8_000_000,
                    swarm.pick("marks", 1, 1000)))
        .settingsChanges(
            "troupe.hints { page-hints = 3, max-marks = 0 }",
            "troupe.store { snapshot-every = 15, read-repair = blocking }")
        .idlePeriod(Duration.ofSeconds(12))
        .longAbsence(Duration.ofSeconds(12))
        .check(Check.values())
        .allowFailure(IOException.class)
        .allowFailure(JournalFailureException.class)
        .allowFailure(EventRejectedException.class)
        .allowFailure(DeathPactException.class);
  }

  private static List<Workload> workloads(Swarm swarm, int maxValueBytes) {
    var keys = HostileInput.similarKeys(swarm.pick("keys", 2, 8));
    var levels = swarm.enabled("weak-levels") ? List.of(Level.values()) : List.of(Level.QUORUM);
    var sizes = List.of(0, 0, maxValueBytes / 2);
    boolean deletes = swarm.enabled("deletes", 0.7);
    boolean sessions = swarm.enabled("sessions");
    var workloads =
        new ArrayList<>(
            List.of(
                new Workload(keys, levels, sizes, deletes, false),
                new Workload(keys, levels, sizes, deletes, sessions)));
    if (swarm.enabled("hostile-input")) {
      var input = swarm.input("keys");
      var hostile = Stream.generate(() -> input.string(MAX_KEY_BYTES)).limit(20).toList();
      workloads.add(
          new Workload(hostile, levels, HostileInput.sizes(maxValueBytes), deletes, false));
    }
    return workloads;
  }

  private static void awaitHealth(Simulation sim, StoreHealth health) {
    Duration deadline = sim.time().plus(RECOVERY);
    Optional<String> problem;
    do {
      sim.runFor(Duration.ofSeconds(8));
      problem = health.problem();
    } while (problem.isPresent() && sim.time().compareTo(deadline) < 0);
    problem.ifPresent(
        it -> {
          throw new AssertionError(it);
        });
  }

  private static int maxSiblingBytes(int maxValueBytes) {
    return Math.min(81_920, 2 * maxValueBytes);
  }

  /**
   * The limit does not depend on the number of writes. A partition keeps two snapshots and the
   * events since the older one, and takes a snapshot when its garbage exceeds both its live data
   * and four keys of the maximum size.
   */
  private static void checkDiskUse(
      Simulation sim, StoreCluster cluster, int partitions, int maxValueBytes) {
    long liveBytes = new StoreHealth(cluster, partitions).liveBytes();
    long garbageBytes = 4L * maxSiblingBytes(maxValueBytes) * partitions;
    long limit = 96 * 1024 + 6 * liveBytes + 3 * garbageBytes;
    sim.awaitDiskUseWithin(
        RECOVERY, node -> cluster.running().contains(node.id()) ? limit : Long.MAX_VALUE);
  }

  private static void checkFinalValue(StoreCluster cluster, StoreModel model, String key) {
    var reply =
        cluster.<Store.Command, Store.GetReply>ask(
            cluster.staying().getFirst(), Store.KEY, to -> new Store.Get(key, Level.ALL, to));
    assertThat(reply).as("a read at ALL after recovery").containsInstanceOf(Store.Found.class);
    var found = (Store.Found) reply.orElseThrow();
    var required = model.acknowledged(key, cluster.hasLostData() ? Level.QUORUM : Level.ONE);
    model.checkNotLost(found, required);
    model.checkNotStale(found, required, !cluster.hasLostData());
  }
}
