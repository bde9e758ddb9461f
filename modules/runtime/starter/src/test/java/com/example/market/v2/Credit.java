package com.example.market.v2;

import dev.troupe.consensus.extension.RecordMachine;
import java.util.Map;

/** Has its bug fixed. */
public record Credit(long id, String currency, boolean joinsQueue, String text)
    implements RecordMachine.Command<Ledger, Integer> {
  @Override
  public RecordMachine.Result<Ledger, Integer> applyTo(Ledger ledger) {
    int fee = Map.of("EUR", 1).getOrDefault(currency, 0);
    return new RecordMachine.Result<>(ledger.with(id, joinsQueue), fee);
  }
}
