package dev.troupe.node.accounts;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import dev.troupe.transactions.twophase.Work;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of {@code troupe.accounts}.
 *
 * @param owners the owner node of each account
 * @param opening the balance of each account before its first transfer, in cents
 */
public record Accounts(SortedMap<String, NodeId> owners, int opening) {

  private static final String PATH = "troupe.accounts.";

  public Accounts {
    owners = Collections.unmodifiableSortedMap(new TreeMap<>(owners));
  }

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static Accounts from(Config config) {
    var keys = new Keys(config);
    var owners = new TreeMap<String, NodeId>();
    for (String account : keys.config().getObject(PATH + "owners").keySet()) {
      String key = PATH + "owners." + ConfigUtil.joinPath(account);
      try {
        owners.put(account, new NodeId(keys.text(key)));
      } catch (IllegalArgumentException e) {
        throw keys.refuse(key, e.getMessage());
      }
    }
    return new Accounts(owners, keys.integer(PATH + "opening-balance", 0, 1_000_000_000));
  }

  /** Returns the orders that add these amounts, in cents, to these accounts. */
  public List<Order> orders(SortedMap<String, Long> changes) {
    var byOwner = new TreeMap<NodeId, List<String>>();
    for (String account : changes.keySet()) {
      byOwner.computeIfAbsent(owners.get(account), owner -> new ArrayList<>()).add(account);
    }
    var orders = new ArrayList<Order>();
    for (var owned : byOwner.entrySet()) {
      var cents = owned.getValue().stream().map(it -> changes.get(it).toString()).toList();
      orders.add(new Order(owned.getKey(), owned.getValue(), String.join(" ", cents)));
    }
    return orders;
  }

  /**
   * Adds an amount to each account, unless one would be overdrawn.
   *
   * @param cents the amounts, separated by spaces, in the order of the account names
   */
  public Work.Result add(String cents, SortedMap<String, String> balances) {
    var amounts = Arrays.stream(cents.split(" ")).map(Long::valueOf).iterator();
    balances.replaceAll(
        (account, balance) ->
            "" + ((balance.isEmpty() ? opening : Long.parseLong(balance)) + amounts.next()));
    return balances.values().stream().anyMatch(balance -> balance.startsWith("-"))
        ? new Work.Impossible(balances + " would be overdrawn")
        : new Work.Possible(balances);
  }
}
