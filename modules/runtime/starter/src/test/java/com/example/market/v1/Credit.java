package com.example.market.v1;

import dev.troupe.consensus.extension.RecordMachine;
import java.util.Map;

/** Has a bug: it throws a {@link NullPointerException} for a currency without a fee. */
public record Credit(long id, String currency, boolean joinsQueue, String text)
    implements RecordMachine.Command<Ledger, Integer> {
  @Override
  public RecordMachine.Result<Ledger, Integer> applyTo(Ledger ledger) {
    int fee = Map.of("EUR", 1).get(currency);
    return new RecordMachine.Result<>(ledger.with(id, joinsQueue), fee);
  }
}
