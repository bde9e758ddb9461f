package dev.troupe.demos.blackfriday;

import dev.troupe.core.extension.Handles;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.node.endpoints.EndpointSettings;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The shop's HTTP routes. */
final class CartEndpoints {

  record CartItem(String item) {}

  record Checkout(String address) {}

  record CartBody(List<String> items, long cents) {}

  static final List<Endpoint<CartEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(CartBody.class, "/carts/{name}", CartEndpoints::cart),
          Endpoint.idempotent(
              Endpoint.post(
                  CartItem.class, "/carts/{name}/items", CartItem.class, CartEndpoints::add)),
          Endpoint.idempotent(
              Endpoint.post(
                  Order.class, "/carts/{name}/checkout", Checkout.class, CartEndpoints::checkOut)),
          Endpoint.get(Shop.OrderStatus.class, "/carts/{name}/order", CartEndpoints::order));

  private static final int MAX_ADDRESS_LENGTH = 200;

  private final ActorSystem<?> system;
  private final boolean hasShop;

  CartEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    this.system = system;
    this.hasShop =
        settings.roles().contains(BlackFridayApplication.ROLE)
            || !Handles.all(system, Shop.class).isEmpty();
  }

  private CompletionStage<Response> cart(RequestParams params) {
    return shop()
        .cart(name(params))
        .thenApply(cart -> Response.ok(new CartBody(List.copyOf(cart.items()), cart.cents())));
  }

  private CompletionStage<Response> add(RequestParams params, CartItem body) {
    if (body.item() == null || !Cart.PRICES.containsKey(body.item())) {
      throw new BadRequest(
          "item: use one of %s, not '%s'".formatted(Cart.PRICES.keySet(), body.item()));
    }
    return shop().add(name(params), body.item()).thenApply(done -> Response.ok(body));
  }

  private CompletionStage<Response> checkOut(RequestParams params, Checkout body) {
    String address = body.address() == null ? "" : body.address().strip();
    if (address.isEmpty() || address.length() > MAX_ADDRESS_LENGTH) {
      throw new BadRequest(
          "address: give 1 to %d characters, not %d"
              .formatted(MAX_ADDRESS_LENGTH, address.length()));
    }
    return shop().checkOut(name(params), address).thenApply(order -> Response.of(202, order));
  }

  private CompletionStage<Response> order(RequestParams params) {
    return shop().order(name(params)).thenApply(Response::ok);
  }

  private Shop shop() {
    RequestFailed.unless(
        hasShop, 404, "this node has no carts: start the shop with 'troupe up --black-friday'");
    return Handles.<Shop>all(system, Shop.class).values().stream()
        .findFirst()
        .orElseThrow(
            () -> new RequestFailed(503, "the shop is starting: nothing was done, try again"));
  }

  private static String name(RequestParams params) {
    String name = params.part("name");
    if (!name.matches("[A-Za-z0-9_-]{1,64}")) {
      throw new BadRequest(
          "a cart's name has 1 to 64 letters, digits, '-' or '_', unlike '%s'".formatted(name));
    }
    return name;
  }
}
