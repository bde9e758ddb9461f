package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.choreography.Choreography;
import dev.troupe.transactions.choreography.Ensemble;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.Work;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The rows of sagas, outboxes, views and two-phase commit. */
final class TransactionRows {
  private static final List<NodeId> BANKS = List.of(new NodeId("node-1"), new NodeId("node-3"));

  private static final Choreography ORDER =
      Choreography.named("order", "placed")
          .when("placed")
          .then("stock", "reserve", Known::data, "reserved", "sold-out")
          .when("reserved")
          .then("payments", "charge", Known::data, "charged", "declined")
          .when("charged")
          .then("shipping", "ship", Known::data, "shipped", "unreachable")
          .whenAny("declined", "unreachable")
          .undo("reserve", "release", "released")
          .when("unreachable")
          .undo("charge", "refund", "refunded");

  record Order(String id) {}

  private TransactionRows() {}

  static List<Row> all() {
    return List.of(
        Row.of("saga", TransactionRows::saga, "Saga, orchestrated")
            .checkedBy(Row.once(" charge", " ship")),
        Row.of("choreography", TransactionRows::choreography, "Saga, choreographed")
            .checkedBy(Row.once(" reserve", " charge", " ship")),
        Row.of("outbox", TransactionRows::outbox, "Transactional Outbox"),
        Row.of("view", TransactionRows::view, "CQRS"),
        Row.of("receiver", host -> Account.service(host, "receiver"), "Idempotent Receiver"),
        Row.of("two-phase", TransactionRows::twoPhase, "Two-Phase Commit")
            .checkedBy(Row.once(" node-1", " node-3")));
  }

  private static Row.Service saga(Host host) {
    Ledger ledger = host.ledger();
    var flow = new SagaFlow<>("checkout", 1, Order.class);
    flow.step("charge", it -> call(ledger, it.idempotencyKey(), it.data().id() + " charge"))
        .compensatedBy((it, result) -> call(ledger, it.stepId(), it.data().id() + " refund"));
    flow.step("ship", it -> call(ledger, it.idempotencyKey(), it.data().id() + " ship")).asPivot();
    var sagas = Transactions.get(host.system()).sagas(flow);
    return host.calling("saga", id -> sagas.start(id, new Order(id)));
  }

  private static void call(Ledger ledger, String key, String effect) throws SQLException {
    try {
      ledger.call("saga", key, effect);
    } catch (RejectedException unauthorized) {
      throw new IllegalStateException(unauthorized.getMessage()); // not a refusal of the order
    }
  }

  private static Row.Service choreography(Host host) {
    NodeContext node = host.node();
    ActorContext<?> context = host.guardian();
    var settings = SagaSettings.from(host.system().settings().config());
    NodeId ownerNode = settings.home("stock");
    var ensemble = new Ensemble(ORDER, settings, order -> ownerNode, Duration.ofSeconds(2));
    for (String service : List.of("stock", "payments", "shipping")) {
      if (settings.home(service).equals(node.id())) {
        var participant = context.spawn(participant(host.ledger()), service);
        node.discovery().announce(Participant.key(service), participant);
        context.watch(context.spawn(ensemble.participant(node, service), "events"));
      }
    }
    if (node.id().equals(ownerNode)) {
      context.watch(context.spawn(ensemble.owner(node), "orders"));
    }
    var owners = node.discovery().peers(Saga.KEY);
    return host.calling(
        "choreography",
        id ->
            owners
                .find(ownerNode)
                .map(owner -> start(host, owner, id))
                .orElseGet(() -> failedStage(new RejectedException(ownerNode + " is not found"))));
  }

  private static CompletionStage<String> start(Host host, ActorRef<Saga.Command> owner, String id) {
    return host.<Saga.Command, Saga.StartReply>ask(
            owner, to -> new Saga.Start(new RequestKey(id, 1), "order", Facts.of("id", id), to))
        .thenCompose(
            reply ->
                reply instanceof Saga.Started
                    ? completedStage(id)
                    : failedStage(new RejectedException(reply.toString())));
  }

  private static Behavior<Participant.Perform> participant(Ledger ledger) {
    return Behaviors.receiveMessage(
        it -> {
          String effect = it.facts().text("id") + " " + it.what();
          if (ledger.tryCall("choreography", it.key().toString(), effect)) {
            it.replyTo().tell(new Participant.Done(it.key(), Facts.NONE));
          }
          return Behaviors.same();
        });
  }

  private static Row.Service outbox(Host host) {
    Transactions.get(host.system())
        .outbox("receipts", Account.Sold.class)
        .tag("outbox")
        .handle((message, sold) -> host.ledger().call("outbox", message.uniqueId(), sold.id()));
    return host.calling("outbox", Account.service(host, "outbox").request());
  }

  private static Row.Service view(Host host) {
    var view = Transactions.get(host.system()).view("view");
    view.create("CREATE TABLE sales (id VARCHAR(100))");
    view.on(
        Account.Sold.class,
        "INSERT INTO sales VALUES (?)",
        sold -> {
          host.ledger().requireWorking("view");
          return List.of(sold.id());
        });
    var sales = view.start(host.ledger().dataSource());
    return new Row.Service(
        Account.service(host, "view").request(),
        ids -> sales.query((sql, generation) -> Ledger.run(sql, "SELECT id FROM sales")));
  }

  /** Both banks append each id to a list. An empty id only reads the lists. */
  private static Row.Service twoPhase(Host host) {
    Work append =
        (id, lists) -> {
          lists.replaceAll((key, list) -> (list + " " + id).strip());
          return new Work.Possible(lists);
        };
    var transactions = TwoPhase.start(host.guardian(), host.node(), append);
    Function<String, List<TwoPhase.Order>> orders =
        id -> BANKS.stream().map(it -> new TwoPhase.Order(it, List.of("ids"), id)).toList();
    return new Row.Service(
        id -> transactions.run(id, orders.apply(id)).thenCompose(TransactionRows::effects),
        ids -> transactions.run(orders.apply("")).thenCompose(TransactionRows::effects));
  }

  private static CompletionStage<List<String>> effects(TwoPhase.End end) {
    return switch (end) {
      case TwoPhase.Committed(var values) -> {
        var effects = new ArrayList<String>();
        values.forEach(
            (bank, lists) ->
                Stream.of(lists.getOrDefault("ids", "").split(" "))
                    .forEach(id -> effects.add(id + " " + bank)));
        yield completedStage(effects);
      }
      case TwoPhase.Aborted(String reason) -> failedStage(new RejectedException(reason));
      case TwoPhase.Unknown(String reason) -> failedStage(new TimeoutException(reason));
    };
  }
}
