package dev.troupe.clusterjournal;

import static dev.troupe.clusterjournal.OperatedJournal.TIMEOUT;
import static dev.troupe.clusterjournal.OperatedJournal.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.junit.SimulationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the procedures of {@code modules/docs/operate} in random order under load, with random
 * arguments.
 */
@Tag("slow")
@Tag("sweep")
class OperatorsMonthTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  @TempDir private static Path folder;

  @SimulationTest(seeds = 1)
  void monthOfOperationsEndsWithACleanAuditAndFullRedundancy(long seed) {
    var random = new SplittableRandom(seed);
    String settings =
        "%s, troupe.cluster-journal { groups = %d, backup.reserve = 0 }"
            .formatted(
                SimulatedJournal.nodes(NODES.toArray(String[]::new)), 1 << random.nextInt(3));
    try (var cluster = new OperatedJournal(seed, settings)) {
      new Month(cluster, random).run();
    }
  }

  private static final class Month {
    private final OperatedJournal cluster;
    private final RandomGenerator random;
    private int factor = 3;
    private int backups;

    Month(OperatedJournal cluster, RandomGenerator random) {
      this.cluster = cluster;
      this.random = random;
    }

    void run() {
      List<Runnable> kinds =
          List.of(
              this::restart,
              this::loseVolume,
              this::resize,
              this::resizeWithCrash,
              this::replace,
              this::loseQuorum,
              this::loseEverything);
      var operations = new ArrayList<>(kinds);
      operations.addAll(some(kinds, 3));
      cluster.awaitWrites();
      for (Runnable operation : some(operations, operations.size())) {
        cluster.awaitRunning(array(NODES));
        cluster.awaitRedundancy(factor);
        operation.run();
        cluster.audit();
      }
      cluster.awaitRunning(array(NODES));
      resize(3, 3 + random.nextInt(3));
      assertThat(cluster.awaitRedundancy(3).problems()).isEmpty();
      cluster.audit();
      assertThat(cluster.exits).isEmpty();
    }

    private <T> List<T> some(List<T> all, int count) {
      var shuffled = new ArrayList<>(all);
      Collections.shuffle(shuffled, random);
      return shuffled.subList(0, count);
    }

    private static String[] array(List<String> nodes) {
      return nodes.toArray(String[]::new);
    }

    private List<String> voters() {
      var voters = OperatedJournal.voters(cluster.status());
      return NODES.stream().filter(it -> voters.contains("node-" + it)).toList();
    }

    private void restart() {
      String node = some(voters(), 1).getFirst();
      cluster.crash(node);
      cluster.sim.runFor(Duration.ofSeconds(random.nextInt(5)));
      cluster.sim.node(node).restart();
    }

    private void loseVolume() {
      requireRedundancy();
      var lost = array(some(voters(), (factor - 1) / 2));
      cluster.crash(lost);
      cluster.startEmpty(lost);
    }

    private void requireRedundancy() {
      if (factor == 1) {
        resize(3, 3);
        cluster.awaitRedundancy(3);
      }
    }

    private void resize() {
      int next = 1 + 2 * random.nextInt(3);
      resize(next, random.nextInt(next, NODES.size() + 1));
    }

    private void resize(int next, int nodes) {
      factor = next;
      var chosen = names(array(some(NODES, nodes)));
      cluster.admin(it -> it.resize(chosen, next, TIMEOUT));
    }

    /** The request may not have been recorded yet, so the operator repeats it. */
    private void resizeWithCrash() {
      factor = random.nextBoolean() ? 3 : 5;
      var chosen = names(array(some(NODES, factor)));
      String caller = some(voters(), 1).getFirst();
      cluster
          .sim
          .node(caller)
          .call("resize", on -> JournalAdmin.get(on).resize(chosen, factor, TIMEOUT));
      cluster.sim.runFor(Duration.ofMillis(random.nextInt(3000)));
      cluster.crash(caller);
      cluster.sim.node(caller).restart();
      cluster.awaitRunning(caller);
      cluster.awaitStatus(it -> it.toleratedFailures() >= 0 && it.resizing().isEmpty());
      cluster.admin(it -> it.resize(chosen, factor, TIMEOUT));
    }

    private void replace() {
      resize(3, 3);
      cluster.awaitRedundancy(3);
      var voters = voters();
      String gone = some(voters, 1).getFirst();
      String by = some(NODES.stream().filter(it -> !voters.contains(it)).toList(), 1).getFirst();
      cluster.crash(gone);
      cluster.awaitStatus(it -> it.toleratedFailures() == 0);
      cluster.admin(it -> it.replace("node-" + gone, "node-" + by, TIMEOUT));
      cluster.startEmpty(gone);
    }

    /** The survivor has every write, because the actors are idle when the others are lost. */
    private void loseQuorum() {
      int next = random.nextBoolean() ? 3 : 5;
      resize(next, next);
      cluster.awaitRedundancy(factor);
      var lost = array(some(voters(), random.nextInt(factor / 2 + 1, factor)));
      cluster.pauseLoad();
      cluster.crash(lost);
      cluster.resumeLoad();
      if (random.nextBoolean()) {
        cluster.startEmpty(lost);
      }
      cluster.admin(it -> it.forceNewCluster(names(lost), false));
      Stream.of(lost).filter(it -> !cluster.sim.node(it).isUp()).forEach(cluster::startEmpty);
      cluster.awaitRunning(lost);
      resize(next, next);
    }

    private void loseEverything() {
      Path file = folder.resolve("backup-%d-%d".formatted(cluster.sim.seed(), ++backups));
      var backedUp = cluster.acknowledged();
      cluster.admin(it -> it.backup(file));
      cluster.rebuild("troupe.cluster-journal.restore-from = \"%s\"".formatted(file));
      cluster.rewindTo(backedUp);
      factor = 3;
    }
  }
}
