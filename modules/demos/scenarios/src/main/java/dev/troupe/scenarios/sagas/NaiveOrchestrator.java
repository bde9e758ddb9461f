package dev.troupe.scenarios.sagas;

import com.typesafe.config.Config;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles;
import dev.troupe.node.orders.OrderSaga;
import dev.troupe.node.orders.OrdersSettings;
import dev.troupe.scenarios.sagas.SequentialCalls.Ended;
import dev.troupe.scenarios.sagas.SequentialCalls.Services;
import dev.troupe.scenarios.stage.Children;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.Abandon;
import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.AwaitEnd;
import dev.troupe.transactions.saga.Saga.Get;
import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.NotParked;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Resume;
import dev.troupe.transactions.saga.Saga.Start;
import dev.troupe.transactions.saga.Saga.Started;
import dev.troupe.transactions.saga.Saga.Summary;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Accepts orders like the saga orchestrator, but keeps them only in memory. {@link SequentialCalls}
 * executes each one.
 */
final class NaiveOrchestrator extends AbstractBehavior<Object> {

  private static final Comparator<RequestKey> BY_ID =
      Comparator.comparing(RequestKey::client).thenComparingLong(RequestKey::sequence);

  private final NodeContext node;
  private final Services services;
  private final String incarnation;
  private final SortedMap<RequestKey, Summary> orders = new TreeMap<>(BY_ID);

  /** Replaces the role {@code orders}. */
  static Roles.Starter role(NodeId id, Config config) {
    var saga = OrderSaga.version1(OrdersSettings.from(config));
    var steps = saga.stages().stream().flatMap(stage -> stage.steps().stream()).toList();
    var owners = SagaSettings.from(config).homes();
    return (node, spawner) -> spawner.spawn(create(new Services(node, owners, steps)), "sagas");
  }

  /** Returns an orchestrator that calls these services. */
  private static Behavior<Object> create(Services services) {
    return Behaviors.setup(context -> new NaiveOrchestrator(services, context));
  }

  private NaiveOrchestrator(Services services, ActorContext<Object> context) {
    super(context);
    this.node = services.node();
    this.services = services;
    node.discovery().announce(Saga.KEY, context.getSelf().narrow());
    this.incarnation = "naive-%s-%d".formatted(node.id(), node.wall().now().toEpochMilli());
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Saga.Command.class, this::obey)
        .onMessage(Ended.class, this::ended)
        .build();
  }

  private Behavior<Object> obey(Saga.Command command) {
    switch (command) {
      case Start c -> start(c);
      case Get c -> c.replyTo().tell(new NoSuchSaga(c.id()));
      case AwaitEnd c -> c.replyTo().tell(new NoSuchSaga(c.id()));
      case ListSagas c -> c.replyTo().tell(list(c));
      case Resume c -> refuse(c.id(), c.replyTo());
      case Abandon c -> refuse(c.id(), c.replyTo());
    }
    return this;
  }

  private void start(Start command) {
    var id = command.id();
    if (orders.containsKey(id)) {
      command.replyTo().tell(new AlreadyStarted(id, 1));
      return;
    }
    put(id, SagaStatus.RUNNING, node.wall().now());
    node.trace().emit("saga-started", "saga", id.toString(), "definition", OrderSaga.NAME);
    var calls = new SequentialCalls.Work(id, command.facts(), incarnation, orders.size());
    Children.forOneRequest(
        getContext(), SequentialCalls.create(services, calls, getContext().getSelf().narrow()));
    command.replyTo().tell(new Started(id, 1));
  }

  private Behavior<Object> ended(Ended end) {
    Summary order = orders.get(end.order());
    put(order.id(), end.status(), order.started());
    node.trace().emit("saga-ended", "saga", order.id().toString(), "outcome", end.status().name());
    return this;
  }

  private void put(RequestKey id, SagaStatus status, Instant started) {
    Instant now = node.wall().now();
    orders.put(id, new Summary(id, OrderSaga.NAME, 1, status, "", started, now, false));
  }

  private void refuse(RequestKey id, ActorRef<OperatorReply> replyTo) {
    Summary order = orders.get(id);
    replyTo.tell(order == null ? new NoSuchSaga(id) : new NotParked(id, order.status()));
  }

  private Page list(ListSagas query) {
    var counts = new TreeMap<SagaStatus, Long>();
    orders.values().forEach(order -> counts.merge(order.status(), 1L, Long::sum));
    List<Summary> wanted =
        orders.values().stream()
            .filter(order -> query.status().map(order.status()::equals).orElse(true))
            .filter(
                order ->
                    query.after().map(after -> BY_ID.compare(order.id(), after) > 0).orElse(true))
            .toList();
    List<Summary> page = wanted.stream().limit(query.limit()).toList();
    return new Page(page, page.size() < wanted.size(), counts);
  }
}
