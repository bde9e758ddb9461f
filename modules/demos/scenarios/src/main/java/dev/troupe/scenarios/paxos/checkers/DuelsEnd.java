package dev.troupe.scenarios.paxos.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/**
 * Checks that competing proposers do not livelock: for at least half of the decrees, some proposer
 * learns the chosen value. Single decrees may fail for lack of a majority.
 */
public final class DuelsEnd extends NamedChecker {
  /** The share of decrees that may stay undecided, because faults can remove the majority. */
  private static final double MAX_UNDECIDED = 0.5;

  @Override
  public CheckResult check(History history) {
    var decrees = DecreeCalls.byDecree(history);
    decrees.values().removeIf(told -> told.proposals().isEmpty());
    List<String> undecided =
        decrees.entrySet().stream()
            .filter(
                decree ->
                    decree.getValue().proposals().stream()
                        .allMatch(call -> DecreeCalls.chosen(call).isEmpty()))
            .map(
                decree ->
                    "none of the %d proposers of %s learned a chosen value"
                        .formatted(decree.getValue().proposals().size(), decree.getKey()))
            .toList();
    if (decrees.isEmpty()) {
      return unknown("no values were proposed");
    }
    String detail =
        "%d of %d decrees were decided; at least half must be"
            .formatted(decrees.size() - undecided.size(), decrees.size());
    return undecided.size() > MAX_UNDECIDED * decrees.size()
        ? broken(detail, undecided)
        : holds(decrees.size(), detail);
  }
}
