package dev.troupe.scenarios.blackfriday.checkers;

import java.util.List;
import java.util.SortedMap;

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

  boolean isFinished() {
    return state.equals("completed") || state.equals("compensated");
  }
}
