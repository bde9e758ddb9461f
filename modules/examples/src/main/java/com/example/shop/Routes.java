package com.example.shop;

import static org.apache.pekko.http.javadsl.server.PathMatchers.segment;
import static org.apache.pekko.http.javadsl.unmarshalling.StringUnmarshallers.INTEGER;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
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

  Routes(Shop shop, Returns returns, Wholesale wholesale) {
    this.shop = shop;
    this.returns = returns;
    this.wholesale = wholesale;
  }

  Route all() {
    var errors =
        ExceptionHandler.newBuilder()
            .match(IllegalArgumentException.class, e -> error(StatusCodes.BAD_REQUEST, e))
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
    return line(shop.place(order).thenApply(saga -> (saga.status() + " " + saga.note()).strip()));
  }

  private <T> Route line(CompletionStage<T> value) {
    return onSuccess(value, it -> complete(it + "\n"));
  }

  private Route error(StatusCode status, RuntimeException cause) {
    return complete(status, cause.getMessage() + "\n");
  }
}
