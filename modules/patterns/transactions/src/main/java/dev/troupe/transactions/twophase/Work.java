package dev.troupe.transactions.twophase;

import java.util.SortedMap;

/**
 * The application logic of a participant that keeps its data in Troupe's string map. A pure
 * function: no clock, randomness or I/O. To enlist other data, implement {@link Resource}.
 */
@FunctionalInterface
public interface Work {

  /** The participant's vote. */
  sealed interface Result {}

  /**
   * A vote to commit.
   *
   * @param values the new values of exactly the keys of the order. The empty string deletes a key.
   *     Other keys, a null or an unpaired surrogate turn this into a vote to abort
   */
  record Possible(SortedMap<String, String> values) implements Result {}

  /** A vote to abort the transaction on all nodes. */
  record Impossible(String why) implements Result {}

  /**
   * Computes the effect of one order. Throwing an exception is a vote to abort.
   *
   * @param what the order's {@link TwoPhase.Order#what}
   * @param values the current values of the order's keys; the empty string for a key without a
   *     value. The map may be modified and returned
   */
  Result attempt(String what, SortedMap<String, String> values);
}
