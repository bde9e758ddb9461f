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
import dev.troupe.transactions.saga.Service.Deed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A shop without orchestrator: {@code sagas} is where orders begin, each service has a node. */
final class Play implements AutoCloseable {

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
  final Customer.Notes notes = new Customer.Notes();

  Play(
      long seed,
      Service.Troubles troubles,
      UnaryOperator<Sink> sinks,
      Consumer<TraceEvent> onEvent) {
    this(seed, "", troubles, sinks, onEvent);
  }

  /**
   * @param config of all nodes
   */
  Play(
      long seed,
      String config,
      Service.Troubles troubles,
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
    SERVICES.forEach(name -> builder.node(name, node -> service(ensemble, node, name, troubles)));
    sim = builder.node("web", node -> Customer.create(node, notes)).start();
  }

  private static Behavior<Service.Command> service(
      Ensemble ensemble, NodeContext node, String name, Service.Troubles troubles) {
    return Behaviors.setup(
        context -> {
          ActorRef<Service.Command> service =
              context.spawn(Service.create(node, name, troubles), name);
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
    notes.placed.put(id(number), false); // the customer does the rest
  }

  SagaStatus status(long number) {
    return notes.standings.get(id(number)).status();
  }

  /** Until the view says that all have ended. Then the services have done what it says. */
  void check() {
    boolean rest = sim.runUntil(Duration.ofMinutes(3), notes::atRest);
    assertThat(rest).as("does every saga end? %s", notes).isTrue();
    assertThat(notes.lost).as("a saga that was acknowledged is lost").isFalse();
    var deeds = deeds();
    notes.standings.forEach(
        (id, standing) -> {
          String what = "%s: %s".formatted(standing, deeds);
          boolean completed = standing.status() == SagaStatus.COMPLETED;
          for (String step : List.of("reserve", "charge", "book", "ship")) {
            var deed = deeds.getOrDefault(id + " " + step, new Deed());
            assertThat(deed.done).as(what).isLessThanOrEqualTo(1);
            assertThat(deed.stands()).as(what).isEqualTo(completed);
          }
        });
  }

  private Map<String, Deed> deeds() {
    var deeds = new TreeMap<String, Deed>();
    for (String name : SERVICES) {
      var answered = new boolean[1];
      for (int i = 0; i < 20 && !answered[0]; i++) {
        sim.node(name)
            .tell(
                new Service.Show(
                    found -> {
                      deeds.putAll(found);
                      answered[0] = true;
                    }));
        sim.runUntil(Duration.ofMillis(500), () -> answered[0]);
      }
      assertThat(answered[0]).as(name + " answers").isTrue();
    }
    return deeds;
  }

  @Override
  public void close() {
    sim.close();
  }
}
