package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.explain.ElectionAudit;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Cut;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a random subset of all workload features through a random subset of all faults and operator
 * actions. Nothing acknowledged may be lost, full health must return within a minute while the
 * workload continues, and disk use must shrink to the live data.
 */
@Tag("swarm")
@SuppressWarnings("deprecation") // the released entry points must keep working
@Tag("sweep")
class ClusterJournalSwarmTest {

  private static final Duration HEALTH_TIMEOUT = Duration.ofMinutes(1);
  private static final Nemesis NEMESIS =
      Nemesis.chaos().every(Duration.ofSeconds(8)).until(Duration.ofSeconds(15));

  private static final Duration TICK = Duration.ofMillis(60);

  /** Longer than the request timeout and several scrubs, the longest timers of the journal. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(12);

  /** A follower then needs files after a few seconds of isolation. */
  private static final String SHORT_LOGS =
      IntStream.range(0, 4)
          .mapToObj(
              "troupe.replicated-log.groups.cluster-journal-%d.trailing-entries = 60"::formatted)
          .collect(Collectors.joining("\n"));

  @TempDir private static Path folder;

  @SimulationTest(
      seeds = 5,
      also = 9800928,
      mustReach = {"deleted", "recovered from a snapshot"})
  @Tag("slow")
  void survivesEverything(long seed) throws IOException {
    new Run(seed, Swarm.of(seed)).run();
  }

  /** The last key that a split copies names an entity if the last write was a snapshot. */
  @SimulationTest(seeds = 1)
  @Tag("slow")
  void erasureAfterASplitLeavesNoIdOnDisk(long seed) throws IOException {
    var swarm =
        Swarm.of(seed)
            .without(
                "more-nodes",
                "replace-node",
                "hostile-ids",
                "hostile-state-ids",
                "bursts",
                "large-events",
                "large-states");
    new Run(seed, swarm).splitAndErase();
  }

  private final class Run {
    private final long seed;
    private final Swarm swarm;
    private final Map<NodeId, Integer> exits = new TreeMap<>();
    private Simulation sim;
    private SimulatedJournal journal;
    private SwarmWorkload workload;
    private SwarmStates states;
    private int groups;
    private boolean addsNodes;
    private boolean replacesNode;
    private boolean hasConsumer;
    private boolean isTicking;
    private boolean isFinished;
    private long ticks;

    Run(long seed, Swarm swarm) {
      this.seed = seed;
      this.swarm = swarm;
    }

    private SimulationBuilder builder() {
      addsNodes = swarm.enabled("more-nodes", 0.15);
      replacesNode = !addsNodes && swarm.enabled("replace-node", 0.25);
      groups = addsNodes ? 4 : swarm.pick("groups", 1, 1, 2);
      hasConsumer = swarm.enabled("consumer", 0.3);
      return SimulatedJournal.builder(seed, addsNodes ? 3 : replacesNode ? 1 : 0, this::started)
          .config(
              "troupe.cluster-journal { groups = %d, snapshot-every = %s }"
                  .formatted(groups, swarm.pick("snapshot-every", "4KiB", "16KiB", "256KiB")))
          .config("troupe.cluster-journal.scrub-interval = 2s")
          .settingsChanges("troupe.cluster-journal { snapshot-every = 8KiB, spare-lag = 0 }")
          .config(SHORT_LOGS)
          .config(
              "troupe.cluster-journal.max-catch-up-log = "
                  + swarm.pick("max-catch-up-log", "0", "64KiB", "1GiB"))
          .idlePeriod(QUIET_TIME)
          .longAbsence(QUIET_TIME)
          .instantTestDiskAccess()
          .allowFailure(EventRejectedException.class)
          .onExit(this::exited);
    }

    void run() throws IOException {
      try (var started = builder().start()) {
        sim = started;
        begin();
        injectFaults();
        if (swarm.enabled("isolation")) {
          isolateFollower();
        }
        if (swarm.enabled("damaged-tables", 0.3)) {
          damageLeader();
        }
        if (addsNodes) {
          addNodes();
        } else if (replacesNode) {
          replaceNode();
        } else if (swarm.enabled("more-groups", 0.2)) {
          doubleGroups();
        }
        finish();
        if (!addsNodes && !replacesNode && swarm.enabled("backup")) {
          restoreBackup();
        } else if (swarm.enabled("erasure", 0.4)) {
          eraseEntities();
        } else if (swarm.enabled("cleanup")) {
          deleteEverything();
        }
      } catch (SimulationFailure failure) {
        // An old copy of a disk keeps its vote if its quorum cannot know. Demand proof.
        if (sim == null
            || sim.timesReached(EnvironmentFault.OLD_DISK.name()) == 0
            || !ElectionAudit.canExplain(failure)
            || !new Run(seed, Swarm.of(seed)).electsUnsafely()) {
          throw failure;
        }
        sim.reached(ElectionAudit.EXCUSED);
      }
    }

    void splitAndErase() throws IOException {
      try (var started = builder().config("troupe.cluster-journal.groups = 2").start()) {
        groups = 2;
        sim = started;
        begin();
        workload.takeOnlySnapshots();
        sim.nodes().forEach(node -> node.disk().slow(50)); // so that writes overlap the split
        doubleGroups();
        sim.runFor(Duration.ofSeconds(3));
        finish();
        eraseEntities();
      }
    }

    /** Replays the faults, and returns whether they led to an election that Raft rules out. */
    private boolean electsUnsafely() {
      var audit = new ElectionAudit();
      try (var started = builder().config(ElectionAudit.SETTINGS).onEvent(audit::record).start()) {
        sim = started;
        begin();
        injectFaults();
      } catch (SimulationFailure expected) {
        // The run ends as it did before.
      }
      return audit.foundUnavoidableUnsafeElection();
    }

    private void started(NodeId node) {
      if (workload != null) {
        workload.nodeStarted(node);
        if (!isTicking && node.name().equals("app")) {
          isTicking = true;
          sim.after(TICK, this::tick);
        }
        if (hasConsumer && node.name().equals("app")) {
          sim.after(Duration.ofSeconds(1), () -> workload.consume(sim.node("app")));
        }
      }
    }

    /** Restarts the node. If its Raft log is damaged, the operator has to give it an empty disk. */
    private void exited(SimulatedNode node, String reason) {
      if (exits.merge(node.id(), 1, Integer::sum) % 3 == 0
          && sim.damagedNodes().contains(node.id())) {
        node.disk().replace();
      }
      restartSoon(node);
    }

    /** Not during an outage, in which the node would run for days. */
    private void restartSoon(SimulatedNode node) {
      sim.after(
          Duration.ofSeconds(2),
          () -> {
            if (!sim.isIdle()) {
              node.restart();
            } else if (sim.node("app").isUp()) {
              restartSoon(node);
            }
          });
    }

    /**
     * Drives the workloads. It pauses during an outage, until the node {@code app} starts again.
     */
    private void tick() {
      isTicking = !isFinished && sim.node("app").isUp();
      if (isTicking) {
        sim.after(TICK, this::tick);
        if (!sim.isIdle()) {
          workload.step();
          if (++ticks % 8 == 0) {
            states.step();
          }
        }
      }
    }

    private void begin() {
      journal = new SimulatedJournal(sim);
      awaitHealth();
      workload = new SwarmWorkload(sim, swarm);
      states = new SwarmStates(sim, swarm, workload.violations::add);
      sim.always(
          "the journal keeps its promises",
          () -> {
            if (!workload.violations.isEmpty()) {
              throw new AssertionError(workload.violations.getFirst());
            }
            return true;
          });
      if (hasConsumer) {
        workload.consume(sim.node("app"));
      }
      sim.runFor(Duration.ofSeconds(2));
      workload.expectNoFailuresOn(sim.nodes());
      tick();
      sim.runFor(Duration.ofSeconds(4));
      workload.expectNoFailuresOn(List.of());
    }

    private void awaitHealth() {
      journal.awaitHealth(groups, HEALTH_TIMEOUT);
    }

    /** The journal runs no user callbacks, and the workload restarts its actors itself. */
    private void injectFaults() {
      var faults =
          EnumSet.complementOf(
              EnumSet.of(
                  EnvironmentFault.CALLBACK_THROWS,
                  EnvironmentFault.CALLBACK_HANGS,
                  EnvironmentFault.SUPERVISOR_RESTART));
      swarm.injectFaults(sim, NEMESIS, faults);
      sim.runUntilFaultsEnd();
      awaitHealth();
    }

    /** Cuts a follower off until the leader has compacted the entries that it lacks. */
    private void isolateFollower() {
      SimulatedNode follower = journal.follower();
      Cut cut = journal.isolate(follower);
      sim.runFor(Duration.ofSeconds(swarm.pick("isolation seconds", 2, 10)));
      workload.expectNoFailuresOn(List.of(journal.leader()));
      cut.heal();
      sim.runFor(Duration.ofSeconds(3));
      workload.expectNoFailuresOn(List.of());
      awaitHealth();
    }

    private void damageLeader() throws IOException {
      SimulatedNode leader = journal.leader();
      Cut cut = journal.isolate(journal.follower());
      sim.runFor(Duration.ofSeconds(swarm.pick("isolation seconds", 2, 10)));
      SimulatedJournal.damageTables(leader);
      cut.heal();
      sim.runFor(Duration.ofSeconds(5));
      awaitHealth();
    }

    private void addNodes() {
      for (String node : List.of("n4", "n5", "n6", "n3", "n2", "n1")) {
        journal.restart(node, SimulatedJournal.nodes("n1", "n2", "n3", "n4", "n5", "n6"));
      }
      if (swarm.enabled("members-unlisted")) {
        for (String node : List.of("n4", "n5", "n6", "n3")) {
          journal.restart(node, SimulatedJournal.nodes("n4", "n5", "n6"));
        }
      }
      awaitHealth();
    }

    private void replaceNode() {
      journal.restart("n4", SimulatedJournal.nodes("n1", "n2", "n4"));
      sim.runFor(Duration.ofSeconds(5)); // it cannot rejoin the cluster once n3 is unreachable
      sim.node("n3").kill();
      journal.await("n4", on -> JournalNodes.replace(on, "node-n3", "node-n4", HEALTH_TIMEOUT));
      awaitHealth();
      journal.transferLeadership("n4");
      awaitHealth();
      isolateFollower();
    }

    private void doubleGroups() {
      groups *= 2;
      for (String node : List.of("n1", "n2", "n3")) {
        journal.restart(node, "troupe.cluster-journal.groups = " + groups);
      }
      awaitHealth();
    }

    private void finish() {
      isFinished = true;
      workload.stop();
      verify();
      if (hasConsumer) {
        int seconds = 0;
        do {
          sim.runFor(Duration.ofSeconds(1));
        } while (++seconds < 10 && !workload.hasConsumedEverything());
        sim.eventually(
            Duration.ZERO, "the consumer receives every event", workload::hasConsumedEverything);
      }
    }

    private void verify() {
      workload.recoverAll(sim.node("app"), new SwarmEntity.Stop());
      states.verify(sim.node("app"));
    }

    private void restoreBackup() {
      Path file = folder.resolve("backup-" + seed);
      journal.await("n1", on -> JournalBackup.write(on, file, progress -> {}));
      journal.await("n1", on -> SwarmStates.store(on).upsertObject("too late", 1, "lost", ""));
      Offset ahead = journal.await("n1", on -> SwarmWorkload.queries(on).newest());
      hasConsumer = false;
      groups = swarm.pick("groups after the restore", 1, 2);
      for (SimulatedNode node : sim.nodes()) {
        node.kill();
        node.disk().replace();
        node.configure("troupe.cluster-journal.groups = " + groups);
      }
      sim.nodes().forEach(SimulatedNode::restart);
      awaitHealth();
      journal.await("n2", on -> JournalBackup.restore(on, file, progress -> {}));
      verify();
      assertThat(
              journal.<Throwable>await(
                  "n3",
                  on ->
                      SwarmWorkload.queries(on)
                          .currentEventsByTag(SwarmEntity.TAG, ahead)
                          .run(on)
                          .handle((done, failure) -> failure)))
          .hasMessageContaining("unknown to this journal");
      sim.reached("restored");
    }

    private void eraseEntities() throws IOException {
      for (String id : workload.ordinaryIds()) {
        journal.await("app", on -> JournalAdmin.get(on).maintenance().erase(id));
      }
      sim.runFor(Duration.ofSeconds(3)); // a split that has just started completes
      compact();
      for (SimulatedNode node : sim.nodes().stream().filter(SimulatedNode::isUp).toList()) {
        assertThat(SimulatedJournal.filesContaining(node, groups, "entity|"))
            .as("%s", node)
            .isEmpty();
      }
      sim.reached("erased");
    }

    /** A compaction can be the first to read a damaged Raft log. Its error names the node. */
    private void compact() {
      try {
        journal.await("app", on -> JournalAdmin.get(on).maintenance().compact());
      } catch (CompletionException failure) {
        SimulatedNode damaged =
            sim.damagedNodes().stream()
                .filter(id -> failure.getMessage().contains(id + "/journal is corrupt"))
                .map(id -> sim.node(id.name()))
                .findFirst()
                .orElseThrow(() -> failure);
        damaged.kill();
        damaged.disk().replace();
        damaged.restart();
        awaitHealth();
        journal.await("app", on -> JournalAdmin.get(on).maintenance().compact());
      }
    }

    /** Deletes all events. Snapshots, states, ids and highest sequence numbers stay. */
    private void deleteEverything() {
      workload.recoverAll(sim.node("app"), new SwarmEntity.Delete(0));
      long live = states.maxLiveBytes() + workload.snapshotBytes();
      for (int second = 0; second < 60 && !usesAtMost(2 * live + groups * 100_000L); second++) {
        sim.runFor(Duration.ofSeconds(1));
      }
      sim.eventually(
          Duration.ZERO,
          "deleted data leaves the disks",
          () -> usesAtMost(2 * live + groups * 100_000L));
      sim.reached("cleaned up");
    }

    private boolean usesAtMost(long bytes) {
      return sim.nodes().stream()
          .filter(SimulatedNode::isUp)
          .allMatch(
              node ->
                  IntStream.range(0, groups)
                          .mapToObj(group -> SimulatedJournal.files(node, group).values())
                          .flatMap(Collection::stream)
                          .mapToLong(size -> size)
                          .sum()
                      <= bytes);
    }
  }
}
