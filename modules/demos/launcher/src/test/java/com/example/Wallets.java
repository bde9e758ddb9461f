package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.workload.Client;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.pattern.StatusReply;

/**
 * Twenty wallets, which a quarter of the turns pay into. The setting {@code wallets.mistake} plants
 * a bug.
 */
class Wallets implements Workload<Wallets.Node> {
  /** Followed by a mistake, this lets the clients take {@link #TURNS} before the first audit. */
  static final String SCRIPT = "duration = 40s, settings.wallets.mistake = ";

  private static final int TURNS = 400;
  private static final List<Integer> CENTS = List.of(5, 20, 2500);
  private static final List<String> WALLETS =
      IntStream.range(0, 20).mapToObj(it -> "w" + it).toList();

  record Payment(String wallet, int turn, int cents) {}

  record Node(String mistake, int limit, AtomicInteger latestTurn) {
    /** The latest turn serves as a clock, so that an outage is over for a repeated request too. */
    int now(int turn) {
      return latestTurn.accumulateAndGet(turn, Math::max);
    }

    CompletionStage<Boolean> pay(Payment payment) {
      int now = now(payment.turn);
      boolean isSeventh = payment.wallet.equals("w7");
      boolean isLate = now > TURNS;
      if (payment.wallet.equals("closed") || (mistake.equals("closed") && isSeventh)) {
        return failedStage(new RejectedException("this wallet is closed"));
      }
      if (mistake.equals("locked") && isSeventh && isLate) {
        return failedStage(new StatusReply.ErrorMessage("a transfer is in progress"));
      }
      if ((mistake.equals("errors") && isSeventh) || payment.cents > limit) {
        return failedStage(new StatusReply.ErrorMessage("insufficient funds"));
      }
      boolean timesOut =
          switch (mistake) {
            case "stuck" -> isSeventh && isLate;
            case "never-answers" -> isSeventh;
            case "slow-failover" -> isSeventh && isLate && now < 2 * TURNS;
            case "outage" -> now >= 50 && now < TURNS;
            case "large-waits" -> payment.cents == CENTS.getLast();
            case "flaky" -> payment.turn % 5 == 0;
            default -> false;
          };
      return timesOut ? failedStage(new TimeoutException("no reply")) : completedStage(true);
    }
  }

  /** Only the first turns use the last wallet. */
  static final class Retired extends Wallets {
    @Override
    String wallet(Client client) {
      return client.turn() <= 5 ? WALLETS.getLast() : client.oneOf(WALLETS.subList(0, 19));
    }
  }

  /** Only one turn, a further one, uses the seventh wallet. */
  static class Rare extends Wallets {
    private boolean hasChosenIt;

    @Override
    String wallet(Client client) {
      return client.oneOf(WALLETS.subList(8, 20));
    }

    @Override
    String payee(Client client) {
      if (client.turn() > after() && !hasChosenIt) {
        hasChosenIt = true;
        return "w7";
      }
      return wallet(client);
    }

    int after() {
      return TURNS + 20;
    }
  }

  /** The seventh wallet gets the first payment after the audit. */
  static final class RareAndFirst extends Rare {
    @Override
    int after() {
      return TURNS;
    }
  }

  /** After the audit, a closed wallet gets the first payment, and the seventh the next. */
  static final class RareAfterRejection extends Rare {
    private boolean hasChosenClosed;

    @Override
    String payee(Client client) {
      if (client.turn() > TURNS && !hasChosenClosed) {
        hasChosenClosed = true;
        return "closed";
      }
      return super.payee(client);
    }

    @Override
    int after() {
      return TURNS;
    }
  }

  /** The clients take the wallets in turn, so at first a wallet's number is that of the turn. */
  static final class InTurn extends Wallets {
    @Override
    public void define(Plan<Node> plan) {
      var pay =
          plan.operation("pay", Integer.class, (node, it) -> node.pay(new Payment("w" + it, 0, 1)));
      var read = plan.operation("read", Integer.class, (_, _) -> completedStage(true));
      plan.clients(client -> client.call(pay, client.turn() % 300));
      plan.audit(read, _ -> IntStream.range(0, 300).boxed().toList());
      plan.expect("has-nodes", run -> run.check(!run.nodes().isEmpty(), "no node"));
    }
  }

  /** The audit reads the wallets that the clients have paid into, so it has no fixed list. */
  static class Computed extends Wallets {
    @Override
    List<String> audited(List<Payment> confirmed) {
      return confirmed.stream().map(Payment::wallet).toList();
    }
  }

  /** The wallets decline large payments with an error. */
  static class Declining extends Computed {
    @Override
    int limit() {
      return 100;
    }
  }

  /** The operation returns that refusal as its result, in the way that the manual shows. */
  static final class ReturningRefusals extends Declining {
    @Override
    CompletionStage<Boolean> pay(Node node, Payment payment) {
      return isAccepted(node.pay(payment));
    }

    static CompletionStage<Boolean> isAccepted(CompletionStage<?> reply) {
      return reply
          .thenApply(_ -> true)
          .exceptionallyCompose(
              failure ->
                  failure.getCause() instanceof StatusReply.ErrorMessage error
                          && error.getMessage().equals("insufficient funds")
                      ? completedStage(false)
                      : failedStage(failure));
    }
  }

  /** The audit reads only the first wallets. */
  static final class Sampled extends Wallets {
    @Override
    List<String> audited(List<Payment> confirmed) {
      return WALLETS.subList(0, 3);
    }
  }

  /** The wallets have numbers, and so have the payments. At first, every third may be declined. */
  static class Numbered extends Wallets {
    record Numbers(int wallet, int payment) {}

    int listed() {
      return 20;
    }

    @Override
    public void define(Plan<Node> plan) {
      var pay =
          plan.operation(
              "pay",
              Numbers.class,
              (node, it) ->
                  node.now(it.payment) < 100
                          && node.mistake.equals("declines")
                          && it.payment % 3 == 0
                      ? failedStage(new StatusReply.ErrorMessage("insufficient funds"))
                      : completedStage(true));
      var read = plan.operation("read", Integer.class, (_, _) -> completedStage(true));
      plan.clients(
          client -> client.call(pay, new Numbers(client.random().nextInt(20), client.turn())));
      plan.audit(read, _ -> IntStream.range(0, listed()).boxed().toList());
      plan.expect("has-nodes", run -> run.check(!run.nodes().isEmpty(), "no node"));
    }
  }

  /** The numbers of the further turns are those of listed wallets too. */
  static final class ManyNumbered extends Numbered {
    @Override
    int listed() {
      return 300;
    }
  }

  List<String> audited(List<Payment> confirmed) {
    return WALLETS;
  }

  int limit() {
    return Integer.MAX_VALUE;
  }

  CompletionStage<Boolean> pay(Node node, Payment payment) {
    return node.pay(payment);
  }

  String wallet(Client client) {
    return WALLETS.get(client.random().nextInt(WALLETS.size()));
  }

  String payee(Client client) {
    return wallet(client);
  }

  @Override
  public String configResource() {
    return "troupe-cluster.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    String mistake = guardian.getSystem().settings().config().getString("wallets.mistake");
    return new Node(mistake, limit(), new AtomicInteger());
  }

  @Override
  public void define(Plan<Node> plan) {
    var pay = plan.operation("pay", Payment.class, this::pay);
    var read = plan.operation("read", String.class, (_, _) -> completedStage(true));
    plan.clients(
        client ->
            client.random().nextInt(4) == 0
                ? client.call(pay, new Payment(payee(client), client.turn(), client.oneOf(CENTS)))
                : client.call(read, wallet(client)));
    plan.audit(read, run -> audited(run.succeeded(pay).stream().map(it -> it.argument()).toList()));
    plan.expect("has-nodes", run -> run.check(!run.nodes().isEmpty(), "no node"));
  }
}
