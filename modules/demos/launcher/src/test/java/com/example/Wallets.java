package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.workload.Client;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.pattern.StatusReply;

/** Twelve wallets that take payments. The setting {@code wallets.mistake} plants a bug. */
class Wallets implements Workload<Wallets.Node> {
  /** Followed by a mistake, this lets the clients take {@link #TURNS} before the first audit. */
  static final String SCRIPT = "duration = 10s, settings.wallets.mistake = ";

  private static final int TURNS = 100;

  record Payment(String wallet, int turn, int cents) {}

  record Node(String mistake) {
    CompletionStage<Boolean> pay(Payment payment) {
      boolean isSeventh = payment.wallet.equals("w7");
      boolean isLate = payment.turn > TURNS;
      if (mistake.equals("closed") && isSeventh) {
        return failedStage(new RejectedException("this wallet is closed"));
      }
      if (mistake.equals("error-reply") && isSeventh) {
        return failedStage(new StatusReply.ErrorMessage("insufficient funds"));
      }
      if (mistake.equals("allowed-exception") && isSeventh) {
        return failedStage(new ArithmeticException("insufficient funds"));
      }
      boolean timesOut =
          switch (mistake) {
            case "stuck" -> isSeventh && isLate;
            case "never-answers" -> isSeventh;
            case "slow-failover" -> isSeventh && isLate && payment.turn < 5 * TURNS;
            case "flaky" -> payment.turn % 5 == 0;
            default -> false;
          };
      return timesOut ? failedStage(new TimeoutException("no reply")) : completedStage(true);
    }
  }

  /** Each wallet is used in five consecutive turns, and then never again. */
  static final class ShortLived extends Wallets {
    @Override
    String wallet(Client client) {
      return "w" + client.turn() / 5;
    }
  }

  String wallet(Client client) {
    return "w" + client.random().nextInt(12);
  }

  @Override
  public String configResource() {
    return "plain-cluster.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    return new Node(guardian.getSystem().settings().config().getString("wallets.mistake"));
  }

  @Override
  public void define(Plan<Node> plan) {
    var pay = plan.operation("pay", Payment.class, Node::pay);
    plan.allowFailure(ArithmeticException.class);
    plan.clients(
        client ->
            client.call(
                pay, new Payment(wallet(client), client.turn(), client.random().nextInt(1000))));
    plan.expect("has-nodes", run -> run.check(!run.nodes().isEmpty(), "no node"));
  }
}
