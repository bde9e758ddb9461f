package dev.troupe.workload;

import dev.troupe.checkers.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether the clients' operations succeed again, from calls that begin after the nodes have
 * recovered. Only a turn can supply such a call, because repeating an earlier one would repeat its
 * effect.
 */
final class Recovery {
  /** An operation that this many turns do not call may be one that only prepares the test. */
  private static final int MAX_TURNS = 100;

  /** By operation, its calls that have failed since the last one that succeeded. */
  private final SortedMap<String, List<Call<?, ?>>> failures = new TreeMap<>();

  /** By operation that has not succeeded again, its calls since the nodes have recovered. */
  private final SortedMap<String, Integer> attempts = new TreeMap<>();

  private int turns;

  /**
   * @param earlier all calls so far; none may be in flight
   */
  Recovery(List<Call<?, ?>> earlier) {
    for (Call<?, ?> call : earlier) {
      attempts.put(call.operation.name(), 0);
      count(call);
    }
  }

  void ended(Call<?, ?> call) {
    count(call);
    attempts.computeIfPresent(
        call.operation.name(),
        (name, count) -> call.outcome() == Call.Outcome.SUCCEEDED ? null : count + 1);
  }

  private void count(Call<?, ?> call) {
    var failed = failures.computeIfAbsent(call.operation.name(), name -> new ArrayList<>());
    if (call.outcome() == Call.Outcome.SUCCEEDED) {
      failed.clear();
    } else {
      failed.add(call);
    }
  }

  /** A failing operation may end each turn before it reaches the others, so those do not count. */
  void turnBegan() {
    turns += attempts.values().stream().allMatch(it -> it == 0) ? 1 : 0;
  }

  boolean needsTurn() {
    return !failing().isEmpty() || (!attempts.isEmpty() && turns < MAX_TURNS);
  }

  private List<String> failing() {
    return attempts.keySet().stream()
        .filter(it -> attempts(it) > 0 || failures(it).size() >= Outcomes.MIN_CALLS)
        .toList();
  }

  private int attempts(String operation) {
    return attempts.getOrDefault(operation, 0);
  }

  private List<Call<?, ?>> failures(String operation) {
    return failures.getOrDefault(operation, List.of());
  }

  /** Returns the verdict on an operation that still fails when the time to settle is over. */
  Optional<CheckResult> verdict() {
    List<String> failing = failing();
    return failing.stream()
        .filter(it -> attempts(it) >= Outcomes.MIN_CALLS && !isRejected(it))
        .findFirst()
        .map(it -> CheckResult.broken(Driver.RECOVERS, describe(it), List.of()))
        .or(
            () ->
                failing.stream()
                    .findFirst()
                    .map(it -> CheckResult.unknown(Driver.RECOVERS, describe(it) + advice(it))));
  }

  /** A rejection may be a decision, such as "sold out", or an outage that never ends. */
  private boolean isRejected(String operation) {
    return failures(operation).getLast().outcome() == Call.Outcome.REJECTED;
  }

  private String describe(String operation) {
    return "'%s' did not succeed again within the time to settle: its last %d calls failed, %d of them after the nodes had recovered; the last, %s"
        .formatted(
            operation,
            failures(operation).size(),
            attempts(operation),
            failures(operation).getLast());
  }

  private String advice(String operation) {
    return isRejected(operation)
        ? ". If it should be refused, return the refusal as its result"
        : ". Let more turns call it, or give the run more time to settle";
  }

  /** Returns a line for the report that names the operations of which nothing is known. */
  Optional<String> summary() {
    var uncalled = attempts.keySet().stream().filter(it -> attempts(it) == 0).toList();
    return uncalled.isEmpty()
        ? Optional.empty()
        : Optional.of("Not called again after the faults: " + String.join(", ", uncalled));
  }
}
