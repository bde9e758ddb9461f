package dev.troupe.transactions.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.transactions.outbox.Sink;
import dev.troupe.transactions.saga.Customer;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Service;
import dev.troupe.transactions.saga.Service.StepRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A choreographed shop. Orders start on the node {@code sagas}, and each service has its own node.
 */
final class ChoreographedShop implements AutoCloseable {

  static final Choreography ORDER =
      Choreography.named("order", "placed")
          .when("placed")
          .then("stock", "reserve", Known::facts, "reserved", "sold-out")
          .when("reserved")
          .then("payments", "charge", Known::facts, "charged", "declined")
          .when("reserved")
          .then("shipping", "book", Known::facts, "booked", "unreachable")
          .when("charged", "booked")
          .then("shipping", "ship", Known::facts, "shipped", "lost")
          .whenAny("declined", "unreachable", "lost")
          .undo("reserve", "unreserve", "released")
          .whenAny("unreachable", "lost")
          .undo("charge", "uncharge", "refunded")
          .whenAny("declined", "lost")
          .undo("book", "unbook", "cancelled");

  static final List<String> SERVICES = List.of("stock", "payments", "shipping");

  final Simulation sim;
  final Customer.Observations observed = new Customer.Observations();

  ChoreographedShop(
      long seed, Service.Faults faults, UnaryOperator<Sink> sinks, Consumer<TraceEvent> onEvent) {
    this(seed, "", faults, sinks, onEvent);
  }

  /**
   * @param config of all nodes
   */
  ChoreographedShop(
      long seed,
      String config,
      Service.Faults faults,
      UnaryOperator<Sink> sinks,
      Consumer<TraceEvent> onEvent) {
    var settings =
        SagaSettings.from(
            ConfigFactory.parseString(
                    """
                    troupe.saga {
                      owners { stock = stock, payments = payments, shipping = shipping }
                      snapshot-every = 10
                    }
                    """)
                .withFallback(ConfigFactory.load()));
    var ensemble =
        new Ensemble(ORDER, settings, saga -> new NodeId("sagas"), Duration.ofMillis(300), sinks);
    SimulationBuilder builder =
        Simulation.seeded(seed)
            .config(
                "troupe.outbox { timeout = 500ms, exponential-max-wait-duration = 500ms, snapshot-every = 10 }\n"
                    + config)
            .onEvent(onEvent)
            .node("sagas", ensemble::home);
    SERVICES.forEach(name -> builder.node(name, node -> service(ensemble, node, name, faults)));
    sim = builder.node("web", node -> Customer.create(node, observed)).start();
  }

  private static Behavior<Service.Command> service(
      Ensemble ensemble, NodeContext node, String name, Service.Faults faults) {
    return Behaviors.setup(
        context -> {
          ActorRef<Service.Command> service =
              context.spawn(Service.create(node, name, faults), name);
          context.watch(service);
          context.watch(context.spawn(ensemble.participant(node, name), "choreography"));
          return Behaviors.receiveMessage(
              message -> {
                service.tell(message);
                return Behaviors.same();
              });
        });
  }

  static RequestKey id(long number) {
    return new RequestKey("web", number);
  }

  void order(long number) {
    observed.placed.put(id(number), false); // the customer sends the start
  }

  SagaStatus status(long number) {
    return observed.standings.get(id(number)).status();
  }

  /**
   * Runs until the owner reports all sagas as finished, then checks the services' effects against
   * that.
   */
  void check() {
    boolean rest = sim.runUntil(Duration.ofMinutes(3), observed::isSettled);
    assertThat(rest).as("every saga finishes: %s", observed).isTrue();
    assertThat(observed.lost).as("a saga that was acknowledged is lost").isFalse();
    var records = records();
    observed.standings.forEach(
        (id, standing) -> {
          String what = "%s: %s".formatted(standing, records);
          boolean completed = standing.status() == SagaStatus.COMPLETED;
          for (String step : List.of("reserve", "charge", "book", "ship")) {
            var deed = records.getOrDefault(id + " " + step, new StepRecord());
            assertThat(deed.done).as(what).isLessThanOrEqualTo(1);
            assertThat(deed.isInEffect()).as(what).isEqualTo(completed);
          }
        });
  }

  private Map<String, StepRecord> records() {
    var records = new TreeMap<String, StepRecord>();
    for (String name : SERVICES) {
      var answered = new boolean[1];
      for (int i = 0; i < 20 && !answered[0]; i++) {
        sim.node(name)
            .tell(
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

  @Override
  public void close() {
    sim.close();
  }
}
