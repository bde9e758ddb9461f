package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.ProductionSettings;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulation has no TLS and no management port; {@code RepackagedJarTest} has both. */
@Tag("slow")
@Tag("sweep")
class ProductionProfileTest {
  private static final String INCLUDE = "include required(classpath(\"troupe-production.conf\"))\n";

  private static Sagas<String> orders(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.run("charge", it -> completedStage("paid")).asPivot();
    return Transactions.get(system).sagas(flow);
  }

  private static Simulation start(long seed) {
    Behavior<Void> guardian =
        Behaviors.setup(
            context -> {
              orders(context.getSystem());
              return Behaviors.empty();
            });
    String settings =
        INCLUDE
            + """
            troupe { voters = [n1, n2, n3], production = off, management.auto-start = off }
            troupe.data-directory = data
            pekko.remote.artery.transport = tcp
            """;
    var sim = Simulation.seeded(seed).config(settings).nodes(3, it -> guardian).start();
    Calls.awaitCleanStatus(sim);
    sim.runFor(ofSeconds(40)); // Downing is more cautious after a member has joined.
    return sim;
  }

  /** Returns how long sagas on all shards take. */
  private static Duration runSagas(Simulation sim, String node) {
    Duration began = sim.time();
    Calls.await(
        sim,
        node,
        system ->
            CompletableFuture.allOf(
                IntStream.range(0, 60)
                    .mapToObj(
                        i -> orders(system).run("o" + i, "", ofSeconds(60)).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new)));
    return sim.time().minus(began);
  }

  @SimulationTest(seeds = 2)
  void killInterruptsSagasForUnderTwelveSeconds(long seed) {
    try (var sim = start(seed)) {
      sim.nodes().get((int) (seed % 3)).crash();

      assertThat(runSagas(sim, sim.nodes().get((int) ((seed + 1) % 3)).id().name()))
          .isLessThan(ofSeconds(12));
    }
  }

  @SimulationTest(seeds = 1)
  void networkOutageOfThirtySecondsEndsNoNode(long seed) {
    try (var sim = start(seed)) {
      var ids = sim.nodes().stream().map(SimulatedNode::id).toList();
      sim.network().partition(ids.subList(0, 1), ids.subList(1, 3));
      sim.network().partition(ids.subList(1, 2), ids.subList(2, 3));
      sim.runFor(ofSeconds(30));
      sim.network().healAll();

      assertThat(runSagas(sim, "n1")).isLessThan(ofSeconds(5));
      sim.runFor(ofSeconds(30));
      assertThat(sim.nodes()).allMatch(SimulatedNode::isUp);
    }
  }

  private static void check(String settings) {
    ProductionSettings.check(ConfigFactory.load(ConfigFactory.parseString(settings)));
  }

  @Test
  void keyOfTheCertificateAuthorityIsRefused(@TempDir Path folder) throws IOException {
    String settings = INCLUDE + "troupe.cluster.tls.directory = \"%s\"".formatted(folder);
    assertThatThrownBy(() -> check(settings)).hasMessageNotContaining("ca.key");
    Files.createFile(folder.resolve("ca.key"));
    assertThatThrownBy(() -> check(settings)).hasMessageContaining("ca.key, which can issue");
  }

  @Test
  void missingModuleAndAnIncludeThatUndoesTheProfileAreNamed() {
    assertThatThrownBy(() -> check(INCLUDE))
        .hasMessageContainingAll("troupe-management", "troupe.voters");
    assertThatThrownBy(() -> check(INCLUDE + "include required(classpath(\"troupe.conf\"))"))
        .hasMessageContaining("troupe.conf must not follow it");
  }
}
