package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.backup.Verification;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's way from a single node with default settings to a cluster. */
@Tag("slow")
class OneNodeToThreeTest {

  private static final Signal<Boolean> PAID = new Signal<>("paid", Boolean.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final List<String> effects = new ArrayList<>();

  @Test
  void backupOfASingleNodeContinuesOnThreeVoters(@TempDir Path folder) throws IOException {
    Path backup = folder.resolve("single.gz");
    try (var single = start(1, "")) {
      await(single, "n1", it -> Relay.keys(it).put("price", 900L));
      await(single, "n1", it -> orders(it).start("o1", "anvil"));
      single.runFor(Duration.ofSeconds(5));
      assertThat(effects).containsExactly("reserve anvil");
      await(single, "n1", it -> JournalAdmin.get(it).backup(backup));
    }

    Instant point = Verification.of(backup, step -> {}).periods().getLast().until();
    String restore =
        """
        troupe.voters = [n1, n2, n3]
        troupe.cluster-journal { restore-from = "%s", restore-to = "%s" }
        """
            .formatted(backup, point);
    try (var cluster = start(3, restore)) {
      await(cluster, "n2", it -> JournalAdmin.get(it).promote());
      cluster.node("n1").crash();
      cluster.runFor(Duration.ofMinutes(1));

      assertThat(await(cluster, "n2", it -> Relay.keys(it).get("price")).value()).hasValue(900L);
      await(cluster, "n2", it -> orders(it).signal("o1", PAID, true));
      var order = await(cluster, "n3", it -> orders(it).run("o1", "anvil", TIMEOUT));
      assertThat(order.status()).isEqualTo(SagaStatus.COMPLETED);
      assertThat(effects).containsExactly("reserve anvil", "ship anvil");
    }
  }

  private Sagas<String> orders(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step("reserve", it -> effects.add("reserve " + it.data())).leavingNothing();
    flow.await(PAID, Duration.ofDays(3));
    flow.step("ship", it -> effects.add("ship " + it.data())).asPivot();
    return Transactions.get(system).sagas(flow);
  }

  private Simulation start(int nodes, String settings) {
    var sim =
        Simulation.seeded(1)
            .config("include required(classpath(\"troupe.conf\"))\n" + settings)
            .nodes(
                nodes,
                node ->
                    Behaviors.setup(
                        context -> {
                          orders(context.getSystem());
                          return Behaviors.empty();
                        }))
            .start();
    sim.runFor(Duration.ofSeconds(45));
    return sim;
  }

  private static <T> T await(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var system = new CompletableFuture<ActorSystem<?>>();
    var reply = system.thenCompose(request);
    sim.node(node).call("request", system::complete);
    sim.eventually(TIMEOUT, "a request completes", reply::isDone);
    return reply.join();
  }
}
