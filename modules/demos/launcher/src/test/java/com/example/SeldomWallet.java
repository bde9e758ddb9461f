package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.workload.Client;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The seventh wallet stands for one of very many entities. The audit does not list it, and it only
 * gets the next payment after each of some given turns.
 */
abstract class SeldomWallet extends Wallets.Computed {
  private final Deque<Integer> turns;

  SeldomWallet(Integer... turns) {
    this.turns = new ArrayDeque<>(List.of(turns));
  }

  @Override
  String wallet(Client client) {
    return "w" + client.random().nextInt(8, 20);
  }

  @Override
  String payee(Client client) {
    if (turns.isEmpty() || client.turn() < turns.getFirst()) {
      return wallet(client);
    }
    turns.removeFirst();
    return "w7";
  }

  /** Its only payment comes long before the audit. */
  static final class Once extends SeldomWallet {
    Once() {
      super(100);
    }
  }

  /** Its first payment locks it, and only a retry of that payment unlocks it. */
  static final class UnlockedByARetry extends SeldomWallet {
    UnlockedByARetry() {
      super(100, 350);
    }

    private final Set<Payment> seen = new HashSet<>();
    private boolean isUnlocked;

    @Override
    CompletionStage<Boolean> pay(Node node, Payment payment) {
      isUnlocked |= !seen.add(payment) && payment.turn() < 350;
      return isUnlocked ? completedStage(true) : super.pay(node, payment);
    }
  }

  /** Its last payment comes after a series without failures would have ended. */
  static final class TwiceBeforeTheAudit extends SeldomWallet {
    TwiceBeforeTheAudit() {
      super(100, 350, 860);
    }
  }

  /** Its last payment comes after the longest series would have ended. */
  static final class TwiceAfterTheAudit extends SeldomWallet {
    TwiceAfterTheAudit() {
      super(450, 500, 1100);
    }
  }

  /** No further turn chooses it, so only its earlier failures can show that it is stuck. */
  static final class OnlyBeforeTheAudit extends SeldomWallet {
    OnlyBeforeTheAudit() {
      super(100, 350);
    }
  }

  /** The audit lists it after all. Its payments come right after the first seconds. */
  static final class ListedAndEarly extends SeldomWallet {
    ListedAndEarly() {
      super(30, 60);
    }

    @Override
    List<String> audited(List<Payment> confirmed) {
      return List.of("w7");
    }
  }

  /** It gets a payment every 150 turns, so a series without failures can end between two. */
  static final class Regular extends SeldomWallet {
    Regular() {
      super(150, 300, 450, 600, 750);
    }
  }

  /** It gets several payments in a row, like the account of a customer's visit. */
  static final class OneVisit extends SeldomWallet {
    OneVisit() {
      super(200, 200, 200);
    }
  }
}
