package com.example.market.v2;

import com.example.market.Immutables;
import java.util.List;
import java.util.Set;

/** Has a new list. */
public record Ledger(List<Long> credits, Set<String> queue, List<Long> audited) {
  public static final Ledger EMPTY = new Ledger(List.of(), Set.of(), List.of());

  public Ledger with(long id, boolean joinsQueue) {
    return new Ledger(
        Immutables.plus(credits, id),
        joinsQueue ? Immutables.plus(queue, "customer-" + id) : queue,
        Immutables.plus(audited, id));
  }
}
