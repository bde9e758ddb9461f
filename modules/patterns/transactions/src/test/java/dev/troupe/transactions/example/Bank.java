package dev.troupe.transactions.example;

import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.TwoPhase.End;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import dev.troupe.transactions.twophase.Work;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** Accounts on several nodes. */
public record Bank(TwoPhase transactions) {

  /** Adds an amount to each account, unless one would be overdrawn. */
  public static Work.Result add(String cents, SortedMap<String, String> balances) {
    balances.replaceAll(
        (account, balance) -> "" + (Long.parseLong("0" + balance) + Long.parseLong(cents)));
    return balances.values().stream().anyMatch(balance -> balance.startsWith("-"))
        ? new Work.Impossible(balances + " would be overdrawn")
        : new Work.Possible(balances);
  }

  CompletionStage<End> transfer(String id, NodeId here, NodeId there, long cents) {
    return transactions.run(
        id,
        List.of(
            new Order(here, List.of("ada"), "-" + cents),
            new Order(there, List.of("bob"), "" + cents)));
  }
}
