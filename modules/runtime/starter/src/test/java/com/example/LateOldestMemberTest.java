package com.example;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** When all nodes start together, the application of the oldest member may be the last. */
@Tag("slow")
@Tag("sweep")
class LateOldestMemberTest {
  /** More than the nodes call at once, so that some calls wait when the coordinator moves. */
  private static final int ORDERS = 500;

  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      """;

  private static Sagas<String> orders(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step(
            "charge",
            it -> {
              Thread.sleep(ofSeconds(7));
              throw new RejectedException("the card is declined");
            })
        .asPivot();
    return Transactions.get(system).sagas(flow);
  }

  @SimulationTest(seeds = 2)
  void coordinatorMovesWithoutPuttingWaitingCallsInDoubt(long seed) {
    try (var sim =
        Simulation.seeded(seed).config(SETTINGS).nodes(3, node -> Behaviors.empty()).start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
      List.of("n2", "n3").forEach(it -> sim.node(it).call("start", LateOldestMemberTest::orders));
      sim.runFor(ofSeconds(1));
      sim.node("n1").call("start", LateOldestMemberTest::orders);
      sim.runFor(ofSeconds(3));
      assertThat(sim.cluster().singleton("troupe-saga-order")).doesNotContain(sim.node("n1"));

      var outcomes = new ArrayList<SagaStatus>();
      for (int i = 0; i < ORDERS; i++) {
        String key = "o" + i;
        sim.node("n3")
            .call(
                "order",
                it ->
                    orders(it)
                        .run(key, key, ofMinutes(5))
                        .thenAccept(saga -> outcomes.add(saga.status())));
      }
      sim.eventually(ofMinutes(2), "all orders end", () -> outcomes.size() == ORDERS);

      assertThat(sim.cluster().singleton("troupe-saga-order")).containsExactly(sim.node("n1"));
      assertThat(outcomes).containsOnly(SagaStatus.COMPENSATED);
    }
  }
}
