package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.JournalStatus;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.KeyValues;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A simulated application with {@code troupe.conf}, which uses keys and runs a leader's job. */
final class OperatedApplication implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(90);

  final Simulation sim;

  /** The fencing token of each start of the job. */
  final List<Long> tokens = new ArrayList<>();

  /** Whether the nodes that start from now on run the job. */
  boolean hasJob = true;

  /** What else those nodes start. */
  Consumer<ActorSystem<?>> startup = system -> {};

  OperatedApplication(long seed, String... voters) {
    var world =
        Simulation.seeded(seed)
            .config("include required(classpath(\"troupe.conf\"))\n" + settings(voters));
    List.of(voters).forEach(voter -> world.node(voter, this::guardian));
    sim = world.start();
    awaitHealth();
  }

  /** The simulation has already resolved the journal's reference to the voters. */
  static String settings(String... voters) {
    return "troupe.voters = %1$s, troupe.cluster-journal.nodes = %1$s".formatted(List.of(voters));
  }

  Behavior<?> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          startup.accept(context.getSystem());
          if (hasJob) {
            Consensus.get(context.getSystem())
                .runOnLeader(
                    "job",
                    lease -> {
                      tokens.add(lease.token());
                      return Behaviors.ignore();
                    });
          }
          return Behaviors.empty();
        });
  }

  /** Starts a node with an empty disk, and waits until the others have discovered it. */
  void add(String node, String settings) {
    sim.addNode(node, this::guardian, settings);
    awaitCluster();
  }

  void restart(String node) {
    stop(node);
    sim.node(node).restart();
    awaitCluster();
  }

  void stop(String node) {
    sim.node(node).stop();
    sim.eventually(TIMEOUT, node + " stops", () -> !sim.node(node).isUp());
  }

  void awaitCluster() {
    sim.eventually(TIMEOUT, "one cluster", sim.cluster()::isWhole);
    sim.runFor(Duration.ofSeconds(5));
  }

  <T> T on(String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var result = new ArrayList<CompletableFuture<T>>();
    sim.node(node).call("request", it -> result.add(request.apply(it).toCompletableFuture()));
    sim.eventually(
        TIMEOUT.multipliedBy(2), "a reply", () -> !result.isEmpty() && result.getFirst().isDone());
    return result.getFirst().join();
  }

  <T> T keys(String node, Function<KeyValues<String>, CompletionStage<T>> request) {
    return on(node, it -> request.apply(CoordinationService.get(it).keys(String.class)));
  }

  <T> T admin(Function<JournalAdmin, CompletionStage<T>> request) {
    var running = sim.nodes().stream().filter(it -> it.isUp()).toList();
    return on(running.getLast().id().name(), it -> request.apply(JournalAdmin.get(it)));
  }

  JournalStatus awaitHealth() {
    return awaitStatus(it -> it.toleratedFailures() >= 0 && it.problems().isEmpty());
  }

  JournalStatus awaitStatus(Predicate<JournalStatus> condition) {
    Duration deadline = sim.time().plus(TIMEOUT);
    JournalStatus status;
    do {
      sim.runFor(Duration.ofSeconds(2));
      status = admin(JournalAdmin::status);
    } while (!condition.test(status) && sim.time().compareTo(deadline) < 0);
    assertThat(status).matches(condition);
    return status;
  }

  @Override
  public void close() {
    sim.close();
  }
}
