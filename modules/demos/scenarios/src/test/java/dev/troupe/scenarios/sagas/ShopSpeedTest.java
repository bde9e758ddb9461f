package dev.troupe.scenarios.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.node.orders.Catalog;
import dev.troupe.node.orders.OrderSaga;
import dev.troupe.node.orders.OrdersSettings;
import dev.troupe.node.orders.Payments;
import dev.troupe.node.orders.PaymentsSettings;
import dev.troupe.node.orders.Shipping;
import dev.troupe.node.orders.ShippingSettings;
import dev.troupe.node.orders.Stock;
import dev.troupe.node.orders.service.Business;
import dev.troupe.node.orders.service.ServiceActor;
import dev.troupe.node.orders.service.ServiceSettings;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import dev.troupe.transactions.choreography.Ensemble;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/**
 * The latency of orders in simulated time, where computing is free. It shows the writes, messages
 * and timers that an order waits for, including those of other orders.
 */
@Tag("slow")
@Tag("sweep")
class ShopSpeedTest {

  private static final Config CONFIG =
      ConfigFactory.parseString(
              """
              troupe {
                saga.owners { stock = stock, payments = payments, shipping = shipping }
                orders.owners = [orders]
                shop.items.anvil { pieces = 100000, cents = 1 }
                shipping { min-duration = 0s, max-duration = 0s }
              }
              """)
          .withFallback(ConfigFactory.load());

  private static final Facts ORDER =
      Facts.of("item", "anvil")
          .with("count", 1)
          .with("card", "4711")
          .with("cents", 1)
          .with("address", "1 Main Street");

  private static final NodeId OWNER = new NodeId("orders");
  private static final SagaSettings SAGAS = SagaSettings.from(CONFIG);
  private static final Ensemble ENSEMBLE =
      new Ensemble(OrderSaga.CHOREOGRAPHY, SAGAS, saga -> OWNER, Duration.ofSeconds(2));

  private final Map<String, Duration> placedAt = new TreeMap<>();
  private final List<Duration> latencies = new ArrayList<>();
  private Simulation sim;
  private int messages;

  private Simulation start(long seed, boolean isChoreographed, Duration fsync) {
    var builder =
        Simulation.seeded(seed)
            .disks(DiskSettings.SOLID_STATE.withForce(Latency.fixed(fsync)))
            .onEvent(this::observe)
            .node("orders", node -> isChoreographed ? ENSEMBLE.owner(node) : orchestrator(node))
            .client("web", ShopSpeedTest::customer);
    List<Supplier<Business>> services =
        List.of(
            () -> new Stock(Catalog.from(CONFIG)),
            () -> new Payments(PaymentsSettings.from(CONFIG)),
            () -> new Shipping(ShippingSettings.from(CONFIG)));
    services.forEach(
        it -> builder.node(it.get().name(), node -> service(node, it, isChoreographed)));
    sim = builder.start().runFor(Duration.ofSeconds(2));
    sim.network().observe((from, to, what) -> () -> messages++);
    return sim;
  }

  private static Behavior<Saga.Command> orchestrator(NodeContext node) {
    return SagaOrchestrator.create(node, SAGAS, OrderSaga.definitions(OrdersSettings.from(CONFIG)));
  }

  private static Behavior<Void> service(
      NodeContext node, Supplier<Business> business, boolean isChoreographed) {
    return Behaviors.setup(
        context -> {
          context.spawn(
              ServiceActor.create(node, ServiceSettings.from(CONFIG), business), "service");
          if (isChoreographed) {
            context.spawn(ENSEMBLE.participant(node, node.id().name()), "events");
          }
          return Behaviors.empty();
        });
  }

  /** Places an order for each id, and ignores the replies. */
  private static Behavior<Object> customer(NodeContext node) {
    var owners = node.discovery().peers(Saga.KEY);
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof RequestKey id) {
            owners.tell(
                OWNER, new Saga.Start(id, OrderSaga.NAME, ORDER, context.getSelf().narrow()));
          }
          return Behaviors.same();
        });
  }

  private void observe(TraceEvent event) {
    if (event.what().equals("saga-ended") && event.text("outcome").equals("COMPLETED")) {
      latencies.add(sim.time().minus(placedAt.get(event.text("saga"))));
    }
  }

  /** Places orders at this interval, and returns their median latency. */
  private Duration median(int orders, Duration interval) {
    for (int i = 1; i <= orders; i++) {
      var id = new RequestKey("web", i);
      placedAt.put(id.toString(), sim.time());
      sim.node("web").tell(id);
      sim.runFor(interval);
    }
    sim.eventually(Duration.ofMinutes(1), "all orders complete", () -> latencies.size() == orders);
    return latencies.stream().sorted().toList().get(orders / 2);
  }

  /**
   * The writes: the start, two for each of three stages, and one each for the second parallel reply
   * and the accepted parcel. The messages: a request and a reply for the start and each step.
   */
  @SimulationTest(seeds = 2)
  void orchestratedOrderWaitsOnlyForNineWritesAndItsMessages(long seed) {
    try (var sim = start(seed, false, Duration.ofMillis(100))) {
      assertThat(median(1, Duration.ZERO))
          .isBetween(Duration.ofMillis(900), Duration.ofMillis(920));
      assertThat(messages).isEqualTo(10);
    }
  }

  /** With a write per request, shipping could serve 330 orders a second. */
  @SimulationTest(seeds = 2)
  void orchestratedOrdersKeepUpWithAThousandASecond(long seed) {
    try (var sim = start(seed, false, Duration.ofMillis(1))) {
      assertThat(median(150, Duration.ofMillis(1))).isLessThan(Duration.ofMillis(50));
    }
  }

  @SimulationTest(seeds = 2)
  void choreographedOrderWaitsForNoTimer(long seed) {
    try (var sim = start(seed, true, Duration.ofMillis(1))) {
      assertThat(median(1, Duration.ZERO)).isLessThan(Duration.ofMillis(25));
    }
  }

  /** With a write per event, the shipping node could serve 12 orders a second. */
  @SimulationTest(seeds = 2)
  void choreographedOrdersKeepUpOnSlowDisks(long seed) {
    try (var sim = start(seed, true, Duration.ofMillis(10))) {
      assertThat(median(60, Duration.ofMillis(50))).isLessThan(Duration.ofMillis(400));
    }
  }
}
