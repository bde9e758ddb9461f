package dev.troupe.demos.shop;

import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.management.application.SagaEndpoints;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.orders.Catalog;
import dev.troupe.node.orders.OrderSaga;
import dev.troupe.node.orders.OrdersSettings;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.Conflict;
import dev.troupe.transactions.saga.Saga.NoSuchDefinition;
import dev.troupe.transactions.saga.Saga.Overloaded;
import dev.troupe.transactions.saga.Saga.StartExpired;
import dev.troupe.transactions.saga.Saga.StartReply;
import dev.troupe.transactions.saga.Saga.Started;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoint that places orders. {@link SagaEndpoints} reports their outcome. */
public final class OrderEndpoints {

  record Accepted(String order, String state, String see) {}

  static final List<Endpoint<OrderEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.keyed(
              Endpoint.post(
                  Accepted.class,
                  "/orders",
                  OrderRequest.class,
                  (endpoints, params, order) -> endpoints.place(order)),
              "client",
              "sequence"));

  /** Long enough for the orchestrator's write, or a short pause. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorClient actors;
  private final OrdersSettings settings;
  private final Catalog catalog;

  OrderEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.settings = OrdersSettings.from(settings.config());
    this.catalog = Catalog.from(settings.config());
    this.settings.owners().forEach(owner -> actors.discover(Saga.KEY, owner));
  }

  /**
   * Places an order: 202 when it is persisted and running, 422 if its id belongs to another order,
   * 410 if its session has expired, 429 if too many are running.
   *
   * @throws BadRequest if a field is invalid
   */
  public CompletionStage<Response> place(OrderRequest form) {
    if (settings.owners().isEmpty()) {
      throw new BadRequest("this cluster takes no orders: troupe.orders.owners names no node");
    }
    var id = form.id();
    Facts facts = form.order(catalog).facts();
    CompletionStage<StartReply> reply =
        actors.ask(
            Saga.KEY,
            settings.owner(id),
            "the orchestrator",
            (ActorRef<StartReply> replyTo) -> new Saga.Start(id, OrderSaga.NAME, facts, replyTo));
    return reply.thenApply(OrderEndpoints::answer);
  }

  private static Response answer(StartReply reply) {
    return switch (reply) {
      case Started it -> accepted(it.id().toString());
      case AlreadyStarted it -> accepted(it.id().toString());
      case Conflict(var id, var definition, var facts) ->
          Response.error(
              422,
              "%s was placed before for %s: use a new sequence number for a different order"
                  .formatted(id, facts.entries()));
      case StartExpired(var id) ->
          Response.error(
              410,
              id
                  + " has an expired session: this request had no effect, but an earlier one may have placed the order");
      case Overloaded(var id, var limit) ->
          Response.error(429, limit + ": nothing was done, try again later");
      case NoSuchDefinition(var id, var definition) ->
          Response.error(
              503,
              "the order was not placed, because its owner node does not accept orders: give that node the role orders");
    };
  }

  private static Response accepted(String id) {
    return Response.of(202, new Accepted(id, "accepted", "/orders/" + id));
  }
}
