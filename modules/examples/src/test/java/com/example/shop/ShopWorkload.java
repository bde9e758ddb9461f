package com.example.shop;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.workload.Call;
import dev.troupe.workload.Operation;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Run;
import dev.troupe.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Each customer orders three times, and can afford two. An order is retried until it has ended. */
public final class ShopWorkload implements Workload<ShopWorkload.Node> {
  private static final int QUANTITY = 4;

  record Node(Shop shop, Mailbox mailbox) {
    CompletionStage<SagaStatus> place(Order order) {
      return shop.place(order).thenApply(Saga.Standing::status);
    }

    CompletionStage<Found> find(Order order) {
      return shop.find(order.id()).thenApply(it -> new Found(it.map(Saga.Standing::status)));
    }

    CompletionStage<Totals> totals() {
      return shop.revenueCents().thenApply(cents -> new Totals(cents, mailbox.count()));
    }
  }

  record Found(Optional<SagaStatus> status) {
    boolean is(SagaStatus expected) {
      return status.equals(Optional.of(expected));
    }
  }

  record Totals(long revenueCents, long receipts) {}

  @Override
  public Node start(ActorContext<?> guardian) {
    var config = guardian.getSystem().settings().config();
    var mailbox = new Mailbox(config.getString("troupe.scenario.database"));
    return new Node(new Shop(guardian.getSystem(), SalesDatabases.create(), mailbox), mailbox);
  }

  @Override
  public void define(Plan<Node> plan) {
    var place = plan.operation("order", Order.class, SagaStatus.class, Node::place);
    var find = plan.operation("find", Order.class, Found.class, Node::find);
    var stock =
        plan.operation("stock", String.class, Integer.class, (node, it) -> node.shop.inStock(it));
    var totals = plan.query("totals", Totals.class, Node::totals);
    plan.sharedDatabase("mails.sql");

    plan.clients(client -> client.callUntilSucceeded(place, order(client.turn())));
    plan.audit(find, run -> run.calls(place).stream().map(Call::argument).toList());
    plan.audit(stock, run -> run.calls(place).stream().map(it -> it.argument().item()).toList());
    plan.audit(totals);

    plan.expectEventually(
        "orders-finish",
        run -> {
          var reads = run.audited(find).stream().collect(groupingBy(Call::argument));
          for (var placed : run.succeeded(place)) {
            SagaStatus status = placed.result();
            run.check(status == COMPLETED || status == COMPENSATED, "%s", placed);
            for (var read : reads.get(placed.argument())) {
              run.check(read.result().is(status), "%s, but %s", placed, read);
            }
          }
        });
    plan.expectEventually(
        "stock-matches-orders",
        run -> {
          var placed = countByItem(run.succeeded(place).stream().map(Call::argument).toList());
          var sold = countByItem(sold(run, find));
          for (var it : run.audited(stock)) {
            long sales = sold.getOrDefault(it.argument(), 0L);
            run.check(it.result() == Shop.INITIAL_STOCK - sales * QUANTITY, "%s", it);
            long affordable = Math.min(2, placed.getOrDefault(it.argument(), 0L));
            run.check(sales == affordable, "%d sales of %s", sales, it.argument());
          }
        });
    plan.expectEventually(
        "revenue-and-receipts-match-orders",
        run -> {
          List<Order> sold = sold(run, find);
          var expected = new Totals(sold.stream().mapToLong(Order::cents).sum(), sold.size());
          run.audited(totals)
              .forEach(it -> run.check(it.result().equals(expected), "%s, not %s", it, expected));
        });
  }

  private static Order order(int turn) {
    return new Order("o" + turn, "customer" + turn / 3, "item" + turn / 3, QUANTITY);
  }

  private static Map<String, Long> countByItem(List<Order> orders) {
    return orders.stream().collect(groupingBy(Order::item, counting()));
  }

  private static List<Order> sold(Run run, Operation<Order, Found> find) {
    return run.audited(find).stream()
        .filter(it -> it.result().is(COMPLETED))
        .map(Call::argument)
        .distinct()
        .toList();
  }
}
