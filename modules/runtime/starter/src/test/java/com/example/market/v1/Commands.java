package com.example.market.v1;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;

final class Commands {
  private Commands() {}

  static RecordMachine<Ledger> start(Consensus consensus) {
    return consensus.stateMachine("ledger", Ledger.EMPTY, Credit.class, Read.class);
  }

  static RecordMachine.Command<Ledger, Integer> choose(Credit credit) {
    return credit;
  }
}
