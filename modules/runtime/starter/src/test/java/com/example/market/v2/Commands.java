package com.example.market.v2;

import com.example.market.v1.Credit;
import com.example.market.v1.Ledger;
import com.example.market.v1.Read;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;

/** Has a new command, together with its caller. */
final class Commands {
  record Gift(long id) implements RecordMachine.Command<Ledger, Integer> {
    @Override
    public RecordMachine.Result<Ledger, Integer> applyTo(Ledger ledger) {
      return new RecordMachine.Result<>(ledger.with(id, false), 0);
    }
  }

  private Commands() {}

  static RecordMachine<Ledger> start(Consensus consensus) {
    return consensus.stateMachine("ledger", Ledger.EMPTY, Credit.class, Gift.class, Read.class);
  }

  static RecordMachine.Command<Ledger, Integer> choose(Credit credit) {
    return credit.id() % 2 == 0 ? new Gift(credit.id()) : credit;
  }
}
