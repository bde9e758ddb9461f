package com.example;

import dev.troupe.workload.Client;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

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

  /** The audit lists it after all. Its payments come before twenty others have been answered. */
  static final class ListedAndEarly extends SeldomWallet {
    ListedAndEarly() {
      super(30, 60);
    }

    @Override
    List<String> audited(List<Payment> confirmed) {
      return List.of("w7");
    }
  }

  /** At 40 turns a second, it gets a payment about every four seconds until the audit. */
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
