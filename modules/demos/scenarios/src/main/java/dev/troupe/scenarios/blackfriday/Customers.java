package dev.troupe.scenarios.blackfriday;

import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.demos.blackfriday.Cart;
import dev.troupe.demos.blackfriday.Providers;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Each turn brings a new customer, who puts two items into a cart and checks out. A customer whose
 * request fails leaves, and the next one uses another node.
 */
final class Customers extends FixedRateClients {

  private static final List<String> ITEMS = List.copyOf(Cart.PRICES.keySet());

  /** One in this many orders cannot be shipped, and must be refunded. */
  private static final int UNDELIVERABLE = 6;

  private int count;

  Customers(ClientContext context) {
    super(context, new Audit(context));
    callers().forEach(caller -> caller.wander(context.world().nodes()));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    count++;
    String cart = "customer-" + count;
    String first = ITEMS.get(random.nextInt(ITEMS.size()));
    String second = ITEMS.get(random.nextInt(ITEMS.size()));
    String address = count % UNDELIVERABLE == 0 ? Providers.UNREACHABLE : count + " Main Street";
    return caller ->
        add(
            caller,
            cart,
            first,
            () -> add(caller, cart, second, () -> checkOut(caller, cart, address)));
  }

  private static void add(Caller caller, String cart, String item, Runnable then) {
    caller.ask(
        "add",
        object().put("cart", cart).put("item", item).put("cents", Cart.PRICES.get(item)),
        Question.post("add", "/carts/" + cart + "/items", object().put("item", item)),
        added -> {
          caller.ok();
          then.run();
        });
  }

  private static void checkOut(Caller caller, String cart, String address) {
    caller.ask(
        "checkout",
        object().put("cart", cart),
        Question.post("checkout", "/carts/" + cart + "/checkout", object().put("address", address)),
        reply -> reply.with(202),
        accepted -> caller.ok());
  }
}
