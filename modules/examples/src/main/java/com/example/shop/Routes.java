package com.example.shop;

import static org.apache.pekko.http.javadsl.server.PathMatchers.segment;
import static org.apache.pekko.http.javadsl.unmarshalling.StringUnmarshallers.INTEGER;

import com.example.shop.Baskets.Basket;
import com.example.shop.Subscriptions.Subscription;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.ExceptionHandler;
import org.apache.pekko.http.javadsl.server.Route;

/** The shop's HTTP API, in plain text. */
final class Routes extends AllDirectives {

  private final Shop shop;
  private final Returns returns;
  private final Wholesale wholesale;
  private final Sagas<Basket> baskets;
  private final Sagas<Subscription> subscriptions;

  Routes(
      Shop shop,
      Returns returns,
      Wholesale wholesale,
      Sagas<Basket> baskets,
      Sagas<Subscription> subscriptions) {
    this.shop = shop;
    this.returns = returns;
    this.wholesale = wholesale;
    this.baskets = baskets;
    this.subscriptions = subscriptions;
  }

  Route all() {
    var errors =
        ExceptionHandler.newBuilder()
            .match(IllegalArgumentException.class, e -> error(StatusCodes.BAD_REQUEST, e))
            .match(DateTimeParseException.class, e -> error(StatusCodes.BAD_REQUEST, e))
            .match(RejectedException.class, e -> error(StatusCodes.CONFLICT, e))
            .match(UnavailableException.class, e -> error(StatusCodes.SERVICE_UNAVAILABLE, e))
            .match(OutcomeUnknownException.class, e -> error(StatusCodes.GATEWAY_TIMEOUT, e))
            .build();
    return handleExceptions(
        errors,
        () ->
            concat(
                path(segment("orders").slash(segment()), id -> put(() -> order(id, this::place))),
                pathPrefix(segment("wholesale").slash(segment()), this::wholesale),
                pathPrefix(segment("baskets").slash(segment()), this::basket),
                path(segment("subscriptions").slash(segment()), this::subscription),
                path(
                    segment("returns").slash(segment()),
                    id -> put(() -> line(returns.request(id)))),
                path(segment("stock").slash(segment()), it -> get(() -> line(shop.inStock(it)))),
                path("revenue", () -> get(() -> line(shop.revenueCents())))));
  }

  private Route wholesale(String id) {
    return concat(
        path("approve", () -> post(() -> line(wholesale.decide(id, true)))),
        path("deny", () -> post(() -> line(wholesale.decide(id, false)))),
        pathEnd(() -> put(() -> order(id, it -> line(wholesale.place(it))))),
        pathEnd(() -> get(() -> line(wholesale.status(id)))));
  }

  private Route basket(String id) {
    return concat(
        path("confirm", () -> post(() -> line(baskets.signal(id, Baskets.CONFIRMED, true, id)))),
        pathEnd(() -> put(() -> parameter("customer", customer -> placeBasket(id, customer)))),
        pathEnd(() -> get(() -> status(baskets, id))));
  }

  /** Each parameter {@code item} is a line. */
  private Route placeBasket(String id, String customer) {
    return parameterList(
        "item",
        items -> {
          var lines = items.stream().sorted().map(it -> new Order(id, customer, it, 1)).toList();
          return line(baskets.start(id, new Basket(id, lines)));
        });
  }

  private Route subscription(String id) {
    Function<String, Subscription> from = day -> new Subscription(id, 900, LocalDate.parse(day));
    return concat(
        put(() -> parameter("start", day -> line(subscriptions.start(id, from.apply(day))))),
        delete(() -> line(subscriptions.signal(id, Subscriptions.CANCELLED, true, id))),
        get(() -> status(subscriptions, id)));
  }

  private Route status(Sagas<?> sagas, String id) {
    return line(sagas.find(id).thenApply(it -> it.map(Routes::describe).orElse("no such saga")));
  }

  private static String describe(Saga.Standing saga) {
    return (saga.status() + " " + saga.note()).strip();
  }

  private Route order(String id, Function<Order, Route> place) {
    return parameter(
        "customer",
        customer ->
            parameter(
                "item",
                item ->
                    parameter(
                        INTEGER,
                        "quantity",
                        quantity -> place.apply(new Order(id, customer, item, quantity)))));
  }

  private Route place(Order order) {
    return line(shop.place(order).thenApply(Routes::describe));
  }

  private <T> Route line(CompletionStage<T> value) {
    return onSuccess(value, it -> complete(it + "\n"));
  }

  private Route error(StatusCode status, RuntimeException cause) {
    return complete(status, cause.getMessage() + "\n");
  }
}
