package com.example.market.v5;

import com.example.market.Immutables;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Set;

/** Like release 4, but it declares the removal, so it can directly follow release 2. */
@JsonIgnoreProperties("audited")
public record Ledger(List<Long> credits, Set<String> queue, List<Long> notified) {
  public static final Ledger EMPTY = new Ledger(List.of(), Set.of(), List.of());

  public Ledger with(long id, boolean joinsQueue) {
    return new Ledger(
        Immutables.plus(credits, id),
        joinsQueue ? Immutables.plus(queue, "customer-" + id) : queue,
        Immutables.plus(notified, id));
  }
}
