package dev.troupe.starter;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.JournalStatus;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;

/** Requests of a test to the nodes of a simulation. */
final class Calls {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Calls() {}

  static <T> CompletableFuture<T> send(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var started = new CompletableFuture<ActorSystem<?>>();
    sim.node(node).call("request", started::complete);
    return started.thenCompose(request);
  }

  static <T> T await(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var reply = send(sim, node, request);
    sim.eventually(TIMEOUT, "a reply of " + node, reply::isDone);
    return reply.join();
  }

  /** Waits as the manual's rollout does: until the journal's status has no problem. */
  static JournalStatus awaitStatusWithoutProblems(Simulation sim) {
    return awaitStatus(sim, it -> it.problems().isEmpty());
  }

  /** Also waits until one more node may fail. */
  static void awaitCleanStatus(Simulation sim) {
    awaitStatus(sim, it -> it.problems().isEmpty() && it.toleratedFailures() == 1);
  }

  private static JournalStatus awaitStatus(Simulation sim, Predicate<JournalStatus> condition) {
    sim.eventually(TIMEOUT, "a cluster", sim.cluster()::isWhole);
    Duration deadline = sim.time().plus(TIMEOUT);
    while (true) {
      var status = await(sim, "n1", it -> JournalAdmin.get(it).status());
      if (condition.test(status)) {
        return status;
      } else if (sim.time().compareTo(deadline) > 0) {
        throw new AssertionError(status.toString());
      }
      sim.runFor(Duration.ofMillis(500));
    }
  }

  static void stop(Simulation sim, String node) {
    sim.node(node).stop();
    sim.eventually(TIMEOUT, "the exit of " + node, () -> !sim.node(node).isUp());
  }
}
