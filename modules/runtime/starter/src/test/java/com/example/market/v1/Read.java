package com.example.market.v1;

import com.example.market.Code;
import dev.troupe.consensus.extension.RecordMachine;

public record Read() implements RecordMachine.Query<Ledger, Code.Statement> {
  @Override
  public Code.Statement answer(Ledger ledger) {
    return new Code.Statement(ledger.credits(), ledger.toString());
  }
}
