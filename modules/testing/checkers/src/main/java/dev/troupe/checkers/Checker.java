package dev.troupe.checkers;

import dev.troupe.checkers.history.History;

/**
 * Checks one property of a history. Checkers are stateless: the same history gives the same result.
 */
public interface Checker {

  /** Returns the property's name in kebab case, as used in scripts. */
  String name();

  /**
   * Checks the history.
   *
   * @throws dev.troupe.checkers.history.HistoryException if a value does not have the format of
   *     this checker's workload; the message names the operation
   */
  CheckResult check(History history);
}
