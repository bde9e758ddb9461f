package dev.troupe.scenarios.sagas;

import static dev.troupe.harness.support.Tooling.JSON;
import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.demos.shop.OrderRequest;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FinalReader;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Clients that place orders, and in the end read the whole shop.
 *
 * <p>In the history an order is {@code CLIENT/SEQUENCE}.
 */
class OrderingClients extends FixedRateClients {

  /** One in this many orders has a bad card, a bad address, or is for ropes. */
  private static final int ODD = 8;

  OrderingClients(ClientContext context) {
    this(context, new ShopReader(context));
  }

  /**
   * @param reader reads the final state for the checkers
   */
  OrderingClients(ClientContext context, FinalReader reader) {
    super(context, reader);
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    String item = random.nextInt(ODD) == 0 ? "rope" : "anvil";
    long count = 1 + random.nextInt(3);
    String card = "card-" + (1 + random.nextInt(100));
    boolean declined = random.nextInt(ODD) == 0;
    String street = (1 + random.nextInt(99)) + " ";
    String address = street + (random.nextInt(ODD) == 0 ? Ordering.UNREACHABLE : "Main Street");
    String paidBy = declined ? Ordering.DECLINED : card;
    return it -> place(it, new OrderRequest(it.name(), it.next(), item, count, paidBy, address));
  }

  private static void place(Caller caller, OrderRequest order) {
    caller.ask(
        "place",
        object()
            .put("order", order.client() + "/" + order.sequence())
            .put("item", order.item())
            .put("count", order.count()),
        Question.post("place", "/orders", JSON.valueToTree(order)),
        reply -> reply.with(202),
        accepted -> caller.ok());
  }
}
