package dev.troupe.workload;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The series of turns without a timeout or an error that a pass needs. The id of a stuck entity may
 * look like any other value in an argument, and then it shows only as calls that fail now and then.
 */
final class Streak {
  /** This many turns, or calls, choose a given one of twenty entities in 99 % of the runs. */
  private static final int ENOUGH = 100;

  /** A call whose outcome is unknown, with the numbers of turns and calls up to its end. */
  private record Failure(Call<?, ?> call, int turns, int calls) {}

  /** Those that their turn has not repeated successfully. */
  private final List<Failure> failures = new ArrayList<>();

  private final List<Call<?, ?>> calls = new ArrayList<>();
  private final Set<String> operations = new TreeSet<>();
  private final int maxLength;
  private int turns;

  Streak(int maxLength) {
    this.maxLength = maxLength;
  }

  void turnBegan() {
    turns++;
  }

  void ended(Call<?, ?> call) {
    calls.add(call);
    operations.add(call.operation.name());
    if (call.outcome() == Call.Outcome.UNKNOWN) {
      failures.add(new Failure(call, turns, calls.size()));
    } else if (call.outcome() == Call.Outcome.SUCCEEDED) {
      failures.removeIf(it -> it.call.turn == call.turn && isSameRequest(it.call, call));
    }
  }

  private static boolean isSameRequest(Call<?, ?> one, Call<?, ?> other) {
    return one.operation.name().equals(other.operation.name())
        && one.argumentAsJson().equals(other.argumentAsJson());
  }

  Optional<Instant> lastFailure() {
    return failures.isEmpty() ? Optional.empty() : Optional.of(failures.getLast().call.end());
  }

  private int length() {
    return turns - (failures.isEmpty() ? 0 : failures.getLast().turns);
  }

  /** Each failure lengthens the series, so that a stuck entity is not missed in the end by luck. */
  boolean needsTurn() {
    int needed = ENOUGH * (1 + failures.size());
    int limit = failures.isEmpty() ? maxLength : Math.max(maxLength, 2 * ENOUGH);
    return length() < limit && (length() < needed || hasFewerCallsThan(needed));
  }

  private boolean hasFewerCallsThan(int needed) {
    var counts =
        calls.stream()
            .skip(failures.isEmpty() ? 0 : failures.getLast().calls)
            .collect(groupingBy(it -> it.operation.name(), counting()));
    return operations.stream().anyMatch(it -> counts.getOrDefault(it, 0L) < needed);
  }

  /** Returns whether it lacks turns, and has had no more failures than a hiccup explains. */
  boolean isGrowing() {
    return needsTurn() && failures.size() < Outcomes.MIN_CALLS;
  }

  /** Describes the failures that have kept the series from completing, if any have. */
  Optional<String> shortfall() {
    if (!needsTurn() || failures.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "calls still fail after the nodes have recovered; the last, %s. Such calls: %d; turns since then: %d. Look for a stuck entity. If the application declines them on purpose, let the operation return that refusal as its result. If a call is meant to wait, let it return a result such as 'pending'. If a fake loses replies, let the client use callUntilSucceeded. If the failures have stopped, raise the script's settle"
            .formatted(failures.getLast().call, failures.size(), length()));
  }

  /** Returns a line for the report, if the series is complete. */
  Optional<String> summary() {
    return needsTurn()
        ? Optional.empty()
        : Optional.of(
            "No request timed out or ended in an error in the last %d turns, unless a retry succeeded"
                .formatted(length()));
  }
}
