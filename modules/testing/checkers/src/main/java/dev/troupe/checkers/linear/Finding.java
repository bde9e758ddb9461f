package dev.troupe.checkers.linear;

import java.util.List;

/** The result of a search for a linearization. */
sealed interface Finding {

  /** Every call that definitely took effect was linearized. */
  record Explained() implements Finding {}

  /**
   * There is no linearization.
   *
   * @param culprit the call whose return no order gets past
   * @param longest the longest partial order, up to that return
   */
  record Unexplained(Attempt culprit, List<Attempt> longest) implements Finding {}

  /**
   * The search reached a limit.
   *
   * @param limit describes that limit
   * @param placed the number of known calls in the longest partial order
   */
  record GaveUp(String limit, int placed) implements Finding {}
}
