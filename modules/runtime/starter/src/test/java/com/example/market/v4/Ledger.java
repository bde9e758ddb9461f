package com.example.market.v4;

import com.example.market.Immutables;
import java.util.List;
import java.util.Set;

/** Lacks the list of release 2, whose commit was reverted, and has another. */
public record Ledger(List<Long> credits, Set<String> queue, List<Long> notified) {
  public static final Ledger EMPTY = new Ledger(List.of(), Set.of(), List.of());

  public Ledger with(long id, boolean joinsQueue) {
    return new Ledger(
        Immutables.plus(credits, id),
        joinsQueue ? Immutables.plus(queue, "customer-" + id) : queue,
        Immutables.plus(notified, id));
  }
}
