package dev.troupe.starter;

import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bounds the time that a new cluster waits for timers. Simulated code takes no time. */
@Tag("slow")
class FirstSagaTest {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      troupe.cluster-journal.nodes = [n1, n2, n3]
      """;

  private final List<CompletableFuture<?>> replies = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void threeNewNodesFinishASagaEachWithinFourSeconds(long seed) {
    var nodes = Simulation.seeded(seed).config(SETTINGS).nodes(3, it -> runSaga(it.id().name()));
    try (var sim = nodes.start()) {
      sim.eventually(
          Duration.ofSeconds(4),
          "each node has a reply",
          () -> replies.stream().filter(CompletableFuture::isDone).count() == 3);
      replies.forEach(CompletableFuture::join);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void firstSagaEndsSoonAfterItsStartIsStored(long seed) {
    var nodes = Simulation.seeded(seed).config(SETTINGS).nodes(3, it -> runSaga(it.id().name()));
    try (var sim = nodes.start()) {
      awaitEvent(sim, "saga-started", Duration.ofSeconds(4));
      awaitEvent(sim, "saga-ended", Duration.ofMillis(150));
    }
  }

  private static void awaitEvent(Simulation sim, String name, Duration timeout) {
    sim.eventually(
        timeout, name, () -> sim.events().stream().anyMatch(it -> it.what().equals(name)));
  }

  private Behavior<Void> runSaga(String key) {
    return Behaviors.setup(
        context -> {
          var transactions = Transactions.get(context.getSystem());
          transactions.service(
              "stock", Integer.class, (call, count) -> CompletableFuture.completedStage("ok"));
          var order =
              SagaDefinition.named("order", 1).step(Step.of("stock", "check").leavingNothing());
          var orders = transactions.sagas(Integer.class, order.build());
          replies.add(orders.run(key, 1, Duration.ofMinutes(1)).toCompletableFuture());
          return Behaviors.empty();
        });
  }
}
