package com.example.market.v1;

import com.example.market.Immutables;
import java.util.List;
import java.util.Set;

public record Ledger(List<Long> credits, Set<String> queue) {
  public static final Ledger EMPTY = new Ledger(List.of(), Set.of());

  public Ledger with(long id, boolean joinsQueue) {
    return new Ledger(
        Immutables.plus(credits, id),
        joinsQueue ? Immutables.plus(queue, "customer-" + id) : queue);
  }
}
