package dev.troupe.clusterjournal.contract;

import dev.troupe.clusterjournal.contract.Interpreter.Observation;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.LinkSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/**
 * Runs random programs on every plugin, and compares what they observe with {@code
 * pekko-persistence-jdbc}. A seed is a batch of programs that run concurrently; {@code
 * -Dtroupe.programs} sets its size.
 */
@Tag("sweep")
class DifferentialTest {

  private static final int PROGRAMS = Integer.getInteger("troupe.programs", 40);
  private static final String REFERENCE = "pekko-persistence-jdbc";
  private static final String EMBEDDED = "troupe.journal";

  /** Entity types with equal hash codes, so that two runs in one journal use the same slices. */
  private static final String FIRST_TYPE = "Aa";

  private static final String SECOND_TYPE = "BB";

  /** Shorter than the interval between two attempts, so that no request fails altogether. */
  private static final Duration LOSSY_PERIOD = Duration.ofMillis(8);

  private static final String SIMULATION =
      """
      pekko.actor.provider = cluster
      pekko.cluster.typed.receptionist.distributed-data.gossip-interval = 500ms
      simulated-database.queries.write-plugin = simulated-database.journal
      pekko.cluster.seed-nodes = ["pekko://simulation@node-app:25520"]
      pekko.cluster { seed-node-timeout = 1s, retry-unsuccessful-join-after = 1s }
      troupe.replicated-log { heartbeat-interval = 500ms, shortest-timeout = 2s, longest-timeout = 3s, lease = 1500ms }
      troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], snapshot-every = 256KiB }
      """
          + Stream.of(Plugins.SIMULATED, Plugins.CLUSTER, Plugins.CLUSTER.forInspection())
              .map(plugins -> SplittingAdapter.boundIn(plugins.journal()))
              .reduce("", String::concat);

  /** Runs a task with the actor system of the plugins, and waits for its result. */
  private interface Driver {
    void await(Function<ActorSystem, CompletableFuture<?>> task);
  }

  private record Difference(Program program, int step, String description) {}

  @Tag("slow")
  @SimulationTest(seeds = 2, mustReach = "retry")
  void allPluginsObserveWhatJdbcObserves(long seed) {
    var random = new SplittableRandom(seed);
    var programs = Stream.generate(() -> Generator.program(random)).limit(PROGRAMS).toList();
    List<Difference> found = compare(seed, programs);
    if (!found.isEmpty()) {
      Difference smallest = shrink(seed, found.getFirst());
      throw new AssertionError(
          "%d of the %d programs of seed %d differ. The first, shrunk:\n%s\nStep %d: %s"
              .formatted(
                  found.size(),
                  PROGRAMS,
                  seed,
                  smallest.program(),
                  smallest.step(),
                  smallest.description()));
    }
  }

  /** Tries all smaller programs as one batch, until none of them differs. */
  private static Difference shrink(long seed, Difference difference) {
    var prefix = new Program(difference.program().steps().subList(0, difference.step() + 1));
    return compare(seed, prefix.smaller()).stream()
        .findFirst()
        .map(smaller -> shrink(seed, smaller))
        .orElse(new Difference(prefix, difference.step(), difference.description()));
  }

  private static List<Difference> compare(long seed, List<Program> programs) {
    var runs = new LinkedHashMap<String, List<Interpreter>>();
    String adapters =
        SplittingAdapter.boundIn(Plugins.JDBC.journal()) + SplittingAdapter.boundIn(EMBEDDED);
    try (var real = new RealSystem(adapters)) {
      Driver driver = task -> RealSystem.await(task.apply(real.system()));
      runs.put(REFERENCE, run(programs, Plugins.JDBC, FIRST_TYPE, driver));
      runs.put(EMBEDDED, run(programs, Plugins.EMBEDDED, FIRST_TYPE, driver));
    }
    try (var sim = simulation(seed)) {
      Driver reliable = task -> await(sim, task);
      Driver lossy = task -> awaitWithFaults(sim, task);
      runs.put("the simulated database", run(programs, Plugins.SIMULATED, FIRST_TYPE, reliable));
      runs.put("troupe.cluster-journal", run(programs, Plugins.CLUSTER, FIRST_TYPE, reliable));
      runs.put(
          "troupe.cluster-journal with lost and duplicated replies",
          run(programs, Plugins.CLUSTER, SECOND_TYPE, lossy));
    }
    return IntStream.range(0, programs.size())
        .mapToObj(i -> firstDifference(programs.get(i), i, runs))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Runs the programs in rounds, each of which has one step of every program. */
  private static List<Interpreter> run(
      List<Program> programs, Plugins plugins, String type, Driver driver) {
    var all = new ArrayList<Interpreter>();
    driver.await(
        system -> {
          for (Program program : programs) {
            all.add(
                new Interpreter((ExtendedActorSystem) system, plugins, type + all.size(), program));
          }
          return CompletableFuture.completedFuture(null);
        });
    while (all.stream().anyMatch(Interpreter::hasNext)) {
      driver.await(
          system ->
              CompletableFuture.allOf(
                  all.stream()
                      .filter(Interpreter::hasNext)
                      .map(Interpreter::next)
                      .toArray(CompletableFuture<?>[]::new)));
    }
    return all;
  }

  private static Optional<Difference> firstDifference(
      Program program, int index, Map<String, List<Interpreter>> runs) {
    Interpreter reference = runs.get(REFERENCE).get(index);
    for (int step = 0; step < program.steps().size(); step++) {
      Observation expected = reference.observations().get(step);
      if (reference.hasFailed() && step == reference.observations().size() - 1) {
        return Optional.of(new Difference(program, step, "the reference failed: " + expected));
      }
      String extended = runs.get(EMBEDDED).get(index).observations().get(step).extended();
      for (var run : runs.entrySet()) {
        Observation seen = run.getValue().get(index).observations().get(step);
        String name = run.getKey();
        if (!seen.portable().equals(expected.portable())) {
          String text = contrast(name, seen.portable(), REFERENCE, expected.portable());
          return Optional.of(new Difference(program, step, text));
        }
        if (!name.equals(REFERENCE) && !seen.extended().equals(extended)) {
          String text = contrast(name, seen.extended(), EMBEDDED, extended);
          return Optional.of(new Difference(program, step, text));
        }
      }
    }
    return Optional.empty();
  }

  private static String contrast(String plugin, String seen, String other, String expected) {
    return "%s observed\n  %.900s\nbut %s observed\n  %.900s"
        .formatted(plugin, seen, other, expected);
  }

  private static Simulation simulation(long seed) {
    var sim =
        Simulation.seeded(seed)
            .nodes(3, node -> Behaviors.empty())
            .client("app", node -> Behaviors.empty())
            .config(SIMULATION + "troupe.cluster-journal.groups = " + (1 + (seed & 1)))
            .withoutCheck(Check.READ_BACK) // some events are not serializable on purpose
            .allowFailure(ScriptedActor.Crash.class)
            .start();
    return sim.runFor(Duration.ofSeconds(15));
  }

  private static void await(Simulation sim, Function<ActorSystem, CompletableFuture<?>> task) {
    var result = new CompletableFuture<CompletableFuture<?>>();
    sim.node("app").call("round", system -> result.complete(task.apply(system.classicSystem())));
    var done = result.thenCompose(stage -> stage);
    sim.eventually(Duration.ofMinutes(2), "the round completes", done::isDone);
    done.join();
  }

  /** Duplicates replies throughout a round, and loses some at its start. */
  private static void awaitWithFaults(
      Simulation sim, Function<ActorSystem, CompletableFuture<?>> task) {
    var duplicating = LinkSettings.LOCAL_NETWORK.withDuplication(0.3);
    setReplyLinks(sim, duplicating.withLoss(0.3));
    sim.after(LOSSY_PERIOD, () -> setReplyLinks(sim, duplicating));
    Duration start = sim.time();
    await(sim, task);
    if (sim.time().minus(start).toSeconds() >= 2) {
      sim.reached("retry");
    }
    sim.runFor(LOSSY_PERIOD);
  }

  private static void setReplyLinks(Simulation sim, LinkSettings settings) {
    for (String node : List.of("n1", "n2", "n3")) {
      sim.network().link(sim.node(node).id(), sim.node("app").id(), settings);
    }
  }
}
