package com.example.shop;

import dev.troupe.workload.Call;
import dev.troupe.workload.Client;
import dev.troupe.workload.Operation;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.h2.jdbcx.JdbcConnectionPool;

/**
 * Orders that are paid at a {@link SlowProvider}. One in five needs an approval and is denied, and
 * one in 25 is declined. It uses real sockets, so it runs only on real JVMs.
 */
public final class WholesaleWorkload implements Workload<WholesaleWorkload.Node> {
  private static final int BURST = 1_000;

  record Node(Wholesale wholesale, HttpCards cards) {
    CompletionStage<?> placeAndDeny(Order order) {
      return wholesale
          .place(order)
          .thenCompose(
              placed ->
                  needsApproval(order)
                      ? wholesale.decide(order.id(), false)
                      : CompletableFuture.completedFuture(null));
    }

    CompletionStage<String> status(Order order) {
      return wholesale.status(order.id());
    }

    CompletionStage<String> ledger() {
      var request = HttpRequest.newBuilder(cards.provider().resolve("ledger")).build();
      return cards
          .client()
          .sendAsync(request, HttpResponse.BodyHandlers.ofString())
          .thenApply(HttpResponse::body);
    }
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    var system = guardian.getSystem();
    Mailer mailer = (id, text) -> {};
    var provider = URI.create(system.settings().config().getString("shop.provider-url"));
    var cards = new HttpCards(HttpClient.newHttpClient(), provider);
    var sales = JdbcConnectionPool.create("jdbc:h2:mem:sales;DB_CLOSE_DELAY=-1", "", "");
    var _ = new Shop(system, sales, mailer); // It starts the participant "stock".
    return new Node(new Wholesale(system, cards, mailer), cards);
  }

  @Override
  public void define(Plan<Node> plan) {
    var place = plan.operation("place", Order.class, Node::placeAndDeny);
    var status = plan.operation("status", Order.class, String.class, Node::status);
    var ledger = plan.query("ledger", String.class, Node::ledger);

    plan.clients(client -> placeUntilConfirmed(client, place));
    plan.audit(plan.query("probe", String.class, node -> node.status(order(0))));
    plan.audit(status, run -> run.calls(place).stream().map(Call::argument).toList());
    plan.audit(ledger);

    plan.expectEventually(
        "ledger-matches-orders",
        run -> {
          var paid = new TreeSet<String>();
          for (var it : run.audited(status)) {
            Order order = it.argument();
            boolean isSold = !needsApproval(order) && order.cents() != SlowProvider.DECLINED_CENTS;
            run.check(it.result().startsWith(isSold ? "COMPLETED " : "COMPENSATED "), "%s", it);
            if (isSold) {
              paid.add(it.result().replace("COMPLETED ", "") + "=" + order.cents());
            }
          }
          List<String> lines = run.audited(ledger).getLast().result().lines().toList();
          var booked = new TreeSet<>(lines.subList(1, lines.size()));
          run.check(booked.equals(paid), "%d payments for %d sales", booked.size(), paid.size());

          var orders = run.succeeded(place);
          long keys =
              orders.size() + orders.stream().filter(it -> needsApproval(it.argument())).count();
          run.check(
              Long.parseLong(lines.getFirst()) == keys,
              "%s keys for %d charges and refunds",
              lines.getFirst(),
              keys);
        });
  }

  private static CompletionStage<Void> placeUntilConfirmed(
      Client client, Operation<Order, Void> place) {
    return client.turn() > BURST
        ? CompletableFuture.completedFuture(null)
        : client.callUntilSucceeded(place, order(client.turn()));
  }

  private static Order order(int turn) {
    return new Order("w" + turn, "ada", "i" + turn, 1 + turn % 25);
  }

  private static boolean needsApproval(Order order) {
    return order.quantity() > 20;
  }
}
