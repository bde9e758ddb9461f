package dev.troupe.transactions.operations;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.choreography.Choreography;
import dev.troupe.transactions.choreography.Ensemble;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Retry;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A simulated application whose code can change between restarts: an orchestrator, the owner of a
 * choreography, and the participants {@code stock} and {@code payments}, each on its own node.
 */
@SuppressWarnings("deprecation") // Retry must keep working
final class Application implements AutoCloseable {

  static final String ORCHESTRATOR = "orchestrator";
  static final String OWNER = "owner";

  static final Choreography CHOREOGRAPHY =
      Choreography.named("order", "placed")
          .when("placed")
          .then("stock", "reserve", Known::facts, "reserved", "sold-out")
          .when("reserved")
          .then("payments", "charge", Known::facts, "charged", "declined");

  static final Choreography WITH_MAIL =
      CHOREOGRAPHY.when("charged").then("stock", "mail", Known::facts, "mailed", "unmailed");

  final Simulation sim;

  /** Every request that a participant has received. */
  final List<Perform> requests = new ArrayList<>();

  /** Actions to which participants do not reply. */
  final Set<String> ignored = new TreeSet<>();

  /** What a node runs from its next start on. */
  Definitions definitions = Definitions.of(order(1).build());

  /** Likewise; the first one is the current version. */
  List<Choreography> choreographies = List.of(CHOREOGRAPHY);

  private int asks;

  Application(String config) {
    var world =
        Simulation.seeded(1)
            .check(Check.READ_BACK)
            .config(
                """
                troupe.saga { owners { stock = stock, payments = payments }, shards = 1, snapshot-every = 10 }
                troupe.outbox { timeout = 1s, max-attempts = 3, snapshot-every = 10 }
                """
                    + config);
    Stream.of(ORCHESTRATOR, OWNER, "stock", "payments").forEach(id -> world.node(id, this::node));
    sim = world.start().runFor(Duration.ofSeconds(1));
  }

  static SagaDefinition.Builder order(int version) {
    return SagaDefinition.named("order", version)
        .step(step("reserve", "stock").undoneBy("release", Known::facts))
        .pivot(step("charge", "payments"));
  }

  static Step step(String action, String participant) {
    return Step.of(action, participant, action, Known::facts)
        .retried(Retry.of(100, Duration.ofSeconds(5)));
  }

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          context.watch(context.spawn(role(node, context), "role"));
          return Behaviors.empty();
        });
  }

  private Behavior<?> role(NodeContext node, ActorContext<?> context) {
    var settings = SagaSettings.from(context.getSystem().settings().config());
    String name = node.id().name();
    if (name.equals(ORCHESTRATOR)) {
      return SagaOrchestrator.create(node, settings, definitions);
    }
    var ensemble =
        new Ensemble(
            choreographies.getFirst(), settings, saga -> new NodeId(OWNER), Duration.ofSeconds(2));
    for (Choreography other : choreographies.subList(1, choreographies.size())) {
      ensemble = ensemble.withVersions(other);
    }
    if (name.equals(OWNER)) {
      return ensemble.home(node);
    }
    node.discovery().announce(Participant.key(name), context.spawn(participant(), name));
    return ensemble.participant(node, name);
  }

  private Behavior<Perform> participant() {
    return Behaviors.receiveMessage(
        request -> {
          requests.add(request);
          if (!ignored.contains(request.what())) {
            request.replyTo().tell(new Participant.Done(request.key(), Facts.NONE));
          }
          return Behaviors.same();
        });
  }

  /** Sends a command to the sagas of a node, and returns the reply. */
  <R> R ask(String id, Function<ActorRef<R>, Saga.Command> command) {
    var replies = new ArrayList<R>();
    SimulatedNode node = sim.node(id);
    node.call(
        "ask",
        system -> {
          Behavior<R> asker =
              Behaviors.receiveMessage(
                  reply -> {
                    replies.add(reply);
                    return Behaviors.stopped();
                  });
          ActorRef<R> replyTo = system.systemActorOf(asker, "ask-" + ++asks, Props.empty());
          node.discovery().peers(Saga.KEY).tell(node.id(), command.apply(replyTo));
        });
    sim.eventually(Duration.ofSeconds(5), id + " replies", () -> !replies.isEmpty());
    return replies.getFirst();
  }

  /** Starts orders 1 to {@code count} of a client, and runs for a second. */
  void start(String node, String client, int count) {
    for (int i = 1; i <= count; i++) {
      start(node, new RequestKey(client, i), "order");
    }
    sim.runFor(Duration.ofSeconds(1));
  }

  Saga.StartReply start(String node, RequestKey id, String definition) {
    return ask(node, replyTo -> new Saga.Start(id, definition, Facts.NONE, replyTo));
  }

  Saga.Standing get(String node, String client) {
    return (Saga.Standing)
        this.<Saga.GetReply>ask(node, replyTo -> new Saga.Get(RequestKey.of(client), replyTo));
  }

  Saga.OperatorReply abandon(String node, String client) {
    return ask(node, replyTo -> new Saga.Abandon(RequestKey.of(client), "ann", "fixed", replyTo));
  }

  Map<SagaStatus, Long> counts(String node) {
    return this.<Saga.Page>ask(
            node, replyTo -> new Saga.ListSagas(Optional.empty(), Optional.empty(), 0, replyTo))
        .counts();
  }

  /** Returns the sagas for which this action was requested. */
  Set<String> sagasOf(String action) {
    var sagas = new TreeSet<String>();
    requests.stream().filter(it -> it.what().equals(action)).forEach(it -> sagas.add(it.saga()));
    return sagas;
  }

  /** Restarts these nodes with the current code, and runs for ten seconds. */
  void restart(String... nodes) {
    Stream.of(nodes).map(sim::node).forEach(SimulatedNode::kill);
    Stream.of(nodes).map(sim::node).forEach(SimulatedNode::restart);
    sim.runFor(Duration.ofSeconds(10));
  }

  void restartAll() {
    restart(ORCHESTRATOR, OWNER, "stock", "payments");
  }

  @Override
  public void close() {
    sim.close();
  }
}
