package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A customer's acknowledged requests, beside what the audit found.
 *
 * @param added the price of each item whose addition was acknowledged
 * @param isOrdered whether the checkout was acknowledged
 * @param state the saga's status, or {@code none}
 * @param effects what the providers did for the order, in sequence
 * @param amounts the cents of those effects
 */
public record AuditedCart(
    String name,
    SortedMap<String, Long> added,
    boolean isOrdered,
    String state,
    List<String> effects,
    List<Long> amounts,
    List<Replica> replicas) {

  /** The cart as one replica returned it. */
  public record Replica(String node, List<String> items) {}

  /** Returns no carts if the audit did not complete. */
  public static List<AuditedCart> all(History history) {
    var additions = acknowledged(history, "add");
    var checkouts = acknowledged(history, "checkout");
    return Values.byCompletion(history, "audit")
        .flatMap(audit -> Fields.result(audit).list("carts").stream())
        .map(
            it ->
                of(
                    it,
                    additions.getOrDefault(it.text("cart"), List.of()),
                    checkouts.containsKey(it.text("cart"))))
        .toList();
  }

  private static Map<String, List<Fields>> acknowledged(History history, String function) {
    var byCart = new TreeMap<String, List<Fields>>();
    Values.byCompletion(history, function)
        .map(Fields::argument)
        .forEach(it -> byCart.computeIfAbsent(it.text("cart"), any -> new ArrayList<>()).add(it));
    return byCart;
  }

  private static AuditedCart of(Fields audited, List<Fields> additions, boolean isOrdered) {
    var added = new TreeMap<String, Long>();
    additions.forEach(it -> added.put(it.text("item"), it.number("cents")));
    List<Fields> ledger = audited.list("ledger");
    return new AuditedCart(
        audited.text("cart"),
        added,
        isOrdered,
        audited.text("state"),
        ledger.stream().map(it -> it.text("effect")).toList(),
        ledger.stream().map(it -> it.number("cents")).toList(),
        audited.list("replicas").stream().map(AuditedCart::replica).distinct().toList());
  }

  private static Replica replica(Fields read) {
    return new Replica(
        read.text("node"), read.list("items").stream().map(it -> it.value().asText()).toList());
  }

  boolean isFinished() {
    return state.equals("completed") || state.equals("compensated");
  }
}
