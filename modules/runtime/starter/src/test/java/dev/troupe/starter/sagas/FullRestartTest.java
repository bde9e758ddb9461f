package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sagas that wait for 30 days, while all three voters crash and return at different times. */
@Tag("slow")
@Tag("sweep")
class FullRestartTest {
  private static final List<String> KEYS = IntStream.range(0, 12).mapToObj(it -> "k" + it).toList();

  private List<String> hosts = List.of("n1", "n2", "n3");

  private static Sagas<String> sagas(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.await(new Signal<>("go", String.class), ofDays(30));
    return Transactions.get(system).sagas(flow);
  }

  private Simulation crashedCluster(long seed) {
    var sim =
        Simulation.seeded(seed)
            .config(
                """
                include required(classpath("troupe.conf"))
                troupe { voters = [n1, n2, n3], cluster-journal.nodes = [n1, n2, n3] }
                troupe.saga.shards = 6
                """)
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          if (hosts.contains(node.id().name())) {
                            sagas(context.getSystem());
                          }
                          return Behaviors.empty();
                        }))
            .start();
    sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
    KEYS.forEach(key -> call(sim, it -> it.start(key, "")));
    sim.runFor(ofSeconds(1)).nodes().forEach(it -> it.crash());
    return sim.runFor(ofSeconds(1));
  }

  private static <T> T call(Simulation sim, Function<Sagas<String>, CompletionStage<T>> request) {
    var system = new CompletableFuture<ActorSystem<?>>();
    var reply = system.thenCompose(it -> request.apply(sagas(it)));
    sim.node("n1").call("request", system::complete);
    sim.eventually(ofSeconds(15), "a reply", reply::isDone);
    return reply.join();
  }

  private static void assertAllWait(Simulation sim) {
    assertThat(KEYS)
        .map(key -> call(sim, it -> it.find(key)).orElseThrow().status())
        .containsOnly(RUNNING);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, 0, n1 n2 n3",
    "2, 0, 0, n1 n2 n3",
    "3, 0, 20, n1 n2 n3",
    "4, 70, 0, n1 n2 n3",
    "5, 72, 90, n1 n2 n3",
    "6, 0, 0, n1",
    "7, 71, 20, n1"
  })
  void oneWrongClockEndsNoWait(long seed, int secondsToN2, int secondsToN3, String sagaNodes) {
    hosts = List.of(sagaNodes.split(" "));
    try (var sim = crashedCluster(seed)) {
      sim.node("n1").clocks().jump(ofDays(40));
      sim.node("n1").restart();
      sim.runFor(ofSeconds(secondsToN2)).node("n2").restart();
      sim.runFor(ofSeconds(secondsToN3)).node("n3").restart();
      assertAllWait(sim.runFor(ofSeconds(20)));
    }
  }

  @Test
  void nodeLogsItsWaitUntilTheClockIsCorrected() {
    try (var sim = crashedCluster(1)) {
      sim.node("n1").clocks().jump(ofDays(40));
      sim.node("n1").restart();
      sim.node("n2").restart();
      assertThat(sim.runFor(ofSeconds(30)).log()).anyMatch(it -> it.contains("starts no shard"));
      sim.node("n1").clocks().jump(ofDays(-40));
      assertAllWait(sim);
    }
  }

  @Test
  void twoOfThreeVotersRunSagasAndAcceptLargeValues() {
    try (var sim = crashedCluster(1)) {
      sim.node("n1").restart();
      sim.node("n2").restart();
      assertAllWait(sim.runFor(ofSeconds(10)));
      call(sim, it -> it.start("large", "x".repeat(20_000)));
      assertThat(call(sim, it -> it.find("large")).orElseThrow().status()).isEqualTo(RUNNING);
      assertThat(sim.log()).noneMatch(it -> it.contains("starts no shard"));
    }
  }
}
