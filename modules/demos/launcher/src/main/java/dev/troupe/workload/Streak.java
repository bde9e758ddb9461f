package dev.troupe.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The series of turns without a timeout that a pass needs. The id of a stuck entity may look like
 * any other value in an argument, and then it shows only as calls that time out now and then.
 */
final class Streak {
  /** This many turns, or calls, choose a given one of twenty entities in 99 % of the runs. */
  private static final int ENOUGH = 100;

  private final List<Call<?, ?>> timeouts = new ArrayList<>();
  private final SortedMap<String, Integer> callsByOperation = new TreeMap<>();
  private int turns;

  void turnBegan() {
    turns++;
  }

  void ended(Call<?, ?> call) {
    callsByOperation.merge(call.operation.name(), 1, Integer::sum);
    if (call.reply.kind() == Reply.Kind.UNKNOWN) {
      timeouts.add(call);
      callsByOperation.replaceAll((_, _) -> 0);
      turns = 0;
    }
  }

  /** Each timeout lengthens the series, so that a stuck entity is not missed in the end by luck. */
  boolean needsTurn() {
    int needed = ENOUGH * (1 + timeouts.size());
    return turns < Recovery.LONGEST_SERIES
        && (turns < needed || callsByOperation.values().stream().anyMatch(it -> it < needed));
  }

  boolean isTimingOut() {
    return needsTurn() && !timeouts.isEmpty();
  }

  /** Says why the series is incomplete, if it is. */
  Optional<String> shortfall() {
    if (isTimingOut()) {
      return Optional.of(
          "calls still time out after the nodes have recovered. Look for a stuck entity. If a call is meant to wait, let its operation return earlier. Timeouts: %d; turns since then: %d; the last, %s"
              .formatted(timeouts.size(), turns, timeouts.getLast()));
    }
    return needsTurn()
        ? Optional.of(
            "the time to settle was over after %d of the turns that confirm a pass. Raise the script's settle"
                .formatted(turns))
        : Optional.empty();
  }

  /** Returns a line for the report, if the series is complete. */
  Optional<String> summary() {
    return needsTurn()
        ? Optional.empty()
        : Optional.of("No call timed out in the last %d turns".formatted(turns));
  }
}
