package dev.troupe.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.simulation.example.bank.Bank;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;

/** A failing swarm test of a bank that forms by Cluster Bootstrap and gets a rolling update. */
final class DeployedRun {

  private static final long SEED = 1;
  private static final String KUBERNETES =
      "pekko.management.cluster.bootstrap.contact-point-discovery.discovery-method = kubernetes-api";

  private DeployedRun() {}

  /** Returns the trace hashes of the original run and of all shrunk ones, and the explanation. */
  static List<String> hashesAndExplanation() {
    List<String> lines = new ArrayList<>();
    var sweep = Sweep.seeds(SEED, SEED).explainedIn(Path.of("target", "simulation", "DeployedRun"));
    lines.addAll(
        catchThrowable(() -> sweep.run(seed -> run(seed, lines))).getMessage().lines().toList());
    return lines;
  }

  private static void run(long seed, List<String> hashes) {
    var swarm = Swarm.of(seed);
    var world =
        Simulation.seeded(seed)
            .nodes(2, node -> guardian())
            .config(Bank.SETTINGS)
            .config(KUBERNETES);
    try (var sim = swarm.varyTiming(world).start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      Outages.measure(sim, ofSeconds(2), List.of("a1", "a2"), Bank::deposit);
      var faults = Nemesis.chaos().lasting(ofSeconds(1)).until(ofSeconds(10));
      swarm.injectFaults(sim, faults, Set.of());
      sim.nemesis(faults.with(Fault.SLOW_CPU).every(ofSeconds(3)));
      Orchestrator.of(sim)
          .rollingUpdate(Release.of("2.0.0", node -> guardian()))
          .awaitCompletion(ofMinutes(5));
      hashes.add(sim.trace().hash());
      assertThat(sim.timesReached("cpu")).as("slow processors").isZero();
    }
  }

  private static Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          PekkoManagement.get(context.getSystem()).start();
          ClusterBootstrap.get(context.getSystem()).start();
          for (String name : List.of("a", "b")) { // their shutdown phase then has over four tasks
            ClusterSingleton.get(context.getSystem())
                .init(SingletonActor.of(Behaviors.empty(), name));
          }
          return Bank.guardian();
        });
  }
}
