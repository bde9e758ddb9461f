package dev.troupe.workload;

import dev.troupe.workload.Subject.OnEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Looks for a stuck entity that is not in the audit's fixed list. Its id looks like any other value
 * in an argument, so it shows only as calls that time out now and then. A pass therefore needs a
 * series of turns in which no call outside the list times out.
 */
final class Streak {
  /** This many turns, or calls, choose a given one of twenty entities in 99 % of the runs. */
  private static final int ENOUGH = 100;

  private final Set<String> listed;
  private final boolean isNeeded;
  private final int maxTurns;
  private final List<Call<?, ?>> timeouts = new ArrayList<>();
  private final SortedMap<String, Integer> callsByOperation = new TreeMap<>();
  private int turns;

  /**
   * @param maxTurns limits the wait for enough calls of a rare operation
   * @param listed the ids in the audit's fixed list, as JSON
   */
  Streak(List<Call<?, ?>> earlier, int maxTurns, Set<String> listed) {
    this.listed = listed;
    this.maxTurns = maxTurns;
    isNeeded = earlier.stream().anyMatch(this::isUnlisted);
  }

  private boolean isUnlisted(Call<?, ?> call) {
    return OnEntity.candidates(call).noneMatch(it -> listed.contains(it.entity()));
  }

  void turnBegan() {
    turns++;
  }

  void ended(Call<?, ?> call) {
    if (!isUnlisted(call)) {
      return;
    }
    callsByOperation.merge(call.operation.name(), 1, Integer::sum);
    if (call.reply.kind() == Reply.Kind.UNKNOWN) {
      timeouts.add(call);
      callsByOperation.replaceAll((_, _) -> 0);
      turns = 0;
    }
  }

  boolean needsTurn() {
    boolean lacksCalls = callsByOperation.values().stream().anyMatch(it -> it < ENOUGH);
    return isNeeded && (turns < ENOUGH || (lacksCalls && turns < maxTurns));
  }

  /** Says why the series is incomplete, if it is. */
  Optional<String> shortfall() {
    if (!needsTurn()) {
      return Optional.empty();
    }
    return Optional.of(
        timeouts.isEmpty()
            ? "the time to settle was over after %d of the turns that confirm a pass. Raise the script's settle"
                .formatted(turns)
            : "calls still time out after the nodes have recovered: %d so far; the last, %s. Look for a stuck entity, or raise the script's settle if it only needs longer. If the call should take that long, let its operation return without waiting"
                .formatted(timeouts.size(), timeouts.getLast()));
  }

  /** Returns a line for the report, if the series was needed and is complete. */
  Optional<String> summary() {
    return !isNeeded || needsTurn()
        ? Optional.empty()
        : Optional.of(
            "No call outside the audit's fixed list timed out in the last %d turns"
                .formatted(turns));
  }
}
