package com.example.shop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.example.shop.Baskets.Basket;
import com.example.shop.Subscriptions.Subscription;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.workload.Call;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Each customer starts three sagas that wait for a person: a large wholesale order, a basket and a
 * subscription. Some seconds later, another turn approves, confirms and cancels them.
 */
public final class WaitingWorkload implements Workload<WaitingWorkload.Node> {
  private static final int WAITING = 6;
  private static final int WHOLESALE_QUANTITY = 30;

  record Standing(String wholesale, String basket, String subscription, int stock) {
    boolean isCompleted() {
      return wholesale.startsWith("COMPLETED payment-")
          && basket.startsWith("COMPLETED")
          && subscription.startsWith("COMPLETED");
    }

    boolean isWaiting() {
      return wholesale.startsWith("RUNNING waits")
          && basket.startsWith("RUNNING waits")
          && subscription.contains("until 2100-01-15");
    }
  }

  record Node(
      Shop shop, Wholesale wholesale, Sagas<Basket> baskets, Sagas<Subscription> subscriptions) {
    CompletionStage<?> begin(String id) {
      var lines = List.of(new Order(id, id, id, 1), new Order(id, id, "rope" + id, 1));
      return wholesale
          .place(new Order(id, id, id, WHOLESALE_QUANTITY))
          .thenCompose(done -> baskets.start(id, new Basket(id, lines)))
          .thenCompose(
              done -> subscriptions.start(id, new Subscription(id, 900, LocalDate.of(2100, 1, 1))));
    }

    CompletionStage<?> answer(String id) {
      return wholesale
          .decide(id, true)
          .thenCompose(done -> baskets.signal(id, Baskets.CONFIRMED, true))
          .thenCompose(done -> subscriptions.signal(id, Subscriptions.CANCELLED, true));
    }

    CompletionStage<Standing> standing(String id) {
      var order = wholesale.status(id).toCompletableFuture();
      var basket = baskets.find(id).thenApply(Node::describe).toCompletableFuture();
      var subscription = subscriptions.find(id).thenApply(Node::describe).toCompletableFuture();
      return CompletableFuture.allOf(order, basket, subscription)
          .thenCompose(done -> shop.inStock(id))
          .thenApply(left -> new Standing(order.join(), basket.join(), subscription.join(), left));
    }

    private static String describe(Optional<Saga.Standing> saga) {
      return saga.map(it -> it.status() + " " + it.note()).orElse("missing");
    }
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    var system = guardian.getSystem();
    Mailer mailer = (id, text) -> {};
    var cards = new LoggedCards(system.log());
    var transactions = Transactions.get(system);
    return new Node(
        new Shop(system, SalesDatabases.create(), mailer),
        new Wholesale(system, cards, mailer),
        transactions.sagas(Baskets.flow(1, cards, mailer)),
        transactions.sagas(Subscriptions.flow(1, cards, mailer)));
  }

  @Override
  public void define(Plan<Node> plan) {
    var begin = plan.operation("begin", String.class, Node::begin);
    var answer = plan.operation("answer", String.class, Node::answer);
    var standing = plan.operation("standing", String.class, Standing.class, Node::standing);

    var waiting = new ArrayDeque<String>();
    plan.clients(
        client -> {
          String id = "c" + client.turn();
          return client
              .callUntilSucceeded(begin, id)
              .thenCompose(
                  begun -> {
                    waiting.add(id);
                    return waiting.size() > WAITING
                        ? client.callUntilSucceeded(answer, waiting.remove())
                        : completedFuture(null);
                  });
        });
    plan.audit(plan.query("probe", Standing.class, node -> node.standing("nobody")));
    plan.audit(standing, run -> run.succeeded(begin).stream().map(Call::argument).toList());

    plan.expectEventually(
        "sagas-wait-for-their-answers",
        run -> {
          for (var it : run.audited(standing)) {
            Standing sagas = it.result();
            run.check(
                waiting.contains(it.argument()) ? sagas.isWaiting() : sagas.isCompleted(),
                "%s",
                it);
            run.check(sagas.stock() == Shop.INITIAL_STOCK - WHOLESALE_QUANTITY - 1, "%s", it);
          }
        });
  }
}
