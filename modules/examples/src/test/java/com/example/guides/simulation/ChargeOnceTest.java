package com.example.guides.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import com.example.guides.FakeCards;
import com.example.shop.Order;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Outages;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

class ChargeOnceTest {
  private final FakeCards cards = new FakeCards();
  private final Map<ActorSystem<?>, Sagas<Order>> sagasByNode = new HashMap<>();

  private Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          var flow = new SagaFlow<>("order", 1, Order.class);
          flow.step("charge", it -> charge(it.idempotencyKey(), it.data())).asPivot();
          sagasByNode.put(context.getSystem(), Transactions.get(context.getSystem()).sagas(flow));
          return Behaviors.empty();
        });
  }

  private void charge(String key, Order order) throws IOException {
    cards.charge(key, order.cents());
    if (Simulation.sometimes("reply lost", 0.5)) {
      throw new IOException("the provider's reply was lost");
    }
  }

  private CompletionStage<?> place(ActorSystem<?> node, String id) {
    return sagasByNode.get(node).start(id, new Order(id, "ada", "lamp", 3));
  }

  @SimulationTest(seeds = 3, mustReach = "reply lost")
  void everyOrderIsChargedOnce(long seed) {
    var world = Simulation.seeded(seed).nodes(3, node -> guardian());
    try (var sim = world.onExit((node, reason) -> node.restart()).start()) {
      sim.always("at most three charges", () -> cards.effects().size() <= 3);
      Outages.measure(sim, ofSeconds(1), List.of("o1", "o2", "o3"), this::place);

      sim.nemesis(Nemesis.chaos().with(Fault.POWER_CUT, Fault.PARTITION)).runUntilFaultsEnd();
      sim.eventually(ofMinutes(3), "three charges", () -> cards.effects().size() == 3);
    }
  }
}
