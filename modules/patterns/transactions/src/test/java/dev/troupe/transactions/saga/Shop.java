package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Service.StepRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A shop on five simulated nodes: the orchestrator, three services, a customer. */
@SuppressWarnings("deprecation") // Retry must keep working
final class Shop implements AutoCloseable {

  static final List<String> SERVICES = List.of("stock", "payments", "shipping");

  /** A retry policy that outlasts any outage in these tests. */
  static final Retry PATIENT =
      Retry.of(12, Duration.ofMillis(200))
          .delays(Duration.ofMillis(50), 1.5, Duration.ofMillis(400));

  /** reserve and check together, charge, ship (the pivot), book. */
  static final SagaDefinition ORDER =
      SagaDefinition.named("order", 1)
          .deadline(Duration.ofSeconds(30))
          .together(
              Step.of("reserve", "stock", "reserve", Known::facts)
                  .retried(PATIENT)
                  .undoneBy("unreserve", Known::facts, PATIENT),
              Step.of("check", "shipping", "check", Known::facts).retried(PATIENT).leavingNothing())
          .step(
              Step.of("charge", "payments", "charge", Known::facts)
                  .retried(PATIENT)
                  .undoneBy("uncharge", Known::facts, PATIENT))
          .pivot(Step.of("ship", "shipping", "ship", Known::facts).retried(PATIENT))
          .step(Step.of("book", "stock", "book", Known::facts).retried(PATIENT))
          .build();

  final Simulation sim;
  final Customer.Observations observed = new Customer.Observations();
  private final Map<String, StepRecord> records = new TreeMap<>();

  /**
   * @param onEvent receives each trace event synchronously
   */
  Shop(long seed, int shards, Service.Faults faults, Consumer<TraceEvent> onEvent) {
    SagaSettings settings =
        ShardDriver.settings(
            """
            owners { stock = stock, payments = payments, shipping = shipping }
            shards = %d
            snapshot-every = 10
            """
                .formatted(shards));
    SimulationBuilder builder =
        Simulation.seeded(seed)
            .onEvent(onEvent)
            .node("sagas", node -> SagaOrchestrator.create(node, settings, Definitions.of(ORDER)));
    SERVICES.forEach(name -> builder.node(name, node -> Service.create(node, name, faults)));
    sim = builder.node("web", node -> Customer.create(node, observed)).start();
  }

  void order(long number) {
    observed.placed.put(ShardDriver.id(number), false); // the customer sends the start
  }

  /** Runs until every saga has ended or is parked. */
  void settle(Duration within) {
    boolean rest = sim.runUntil(within, observed::isSettled);
    assertThat(rest)
        .as("seed %d: every saga finishes or is parked: %s", sim.seed(), observed)
        .isTrue();
    assertThat(observed.lost).as("a saga that was acknowledged is lost").isFalse();
  }

  Standing standing(long number) {
    return observed.standings.get(ShardDriver.id(number));
  }

  long parked() {
    return observed.standings.values().stream()
        .filter(saga -> saga.status() == SagaStatus.PARKED)
        .count();
  }

  /** Returns what the services have persisted, by saga and step. */
  Map<String, StepRecord> records() {
    for (String name : SERVICES) {
      SimulatedNode node = sim.node(name);
      var answered = new boolean[1];
      for (int i = 0; i < 20 && !answered[0]; i++) {
        node.tell(
            new Service.Show(
                found -> {
                  records.putAll(found);
                  answered[0] = true;
                }));
        sim.runUntil(Duration.ofMillis(500), () -> answered[0]);
      }
      assertThat(answered[0]).as(name + " answers").isTrue();
    }
    return records;
  }

  StepRecord deed(Standing saga, String step) {
    return records.getOrDefault(saga.id() + " " + step, new StepRecord());
  }

  /** Checks that each saga's state agrees with the services' effects. */
  void check(boolean resumed) {
    records();
    observed.standings.values().forEach(saga -> check(saga, resumed));
  }

  private void check(Standing saga, boolean resumed) {
    for (Saga.StepStanding step : saga.steps()) {
      StepRecord deed = deed(saga, step.name());
      String what = "%s of %s, %s: %s".formatted(step, saga.id(), saga.status(), deed);
      assertThat(deed.done).as(what).isLessThanOrEqualTo(1);
      assertThat(deed.undone).as(what).isLessThanOrEqualTo(deed.done);
      if (!resumed) {
        assertThat(deed.doKeys).as(what).hasSizeLessThanOrEqualTo(1);
        assertThat(deed.undoKeys).as(what).hasSizeLessThanOrEqualTo(1);
      }
      boolean undoable = Plan.of(ORDER).step(step.name()).undo().isPresent();
      switch (saga.status()) {
        case COMPLETED -> assertThat(deed.isInEffect()).as(what).isTrue();
        case COMPENSATED ->
            assertThat(deed.isInEffect() && !step.name().equals("check")).as(what).isFalse();
        default -> {}
      }
      assertThat(deed.undoKeys.isEmpty() || undoable).as(what).isTrue();
    }
    boolean shipped = deed(saga, "ship").isInEffect();
    boolean charged = deed(saga, "charge").isInEffect();
    boolean open = saga.status() == SagaStatus.PARKED;
    assertThat(!shipped || charged).as("%s: a parcel without payment", saga.id()).isTrue();
    assertThat(!charged || shipped || open).as("%s: a charge without parcel", saga.id()).isTrue();
  }

  @Override
  public void close() {
    sim.close();
  }
}
