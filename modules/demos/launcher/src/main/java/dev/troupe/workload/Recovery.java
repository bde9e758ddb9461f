package dev.troupe.workload;

import dev.troupe.checkers.CheckResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Decides whether the clients' operations succeed again, from calls that begin after the nodes have
 * recovered. Only a turn can supply such a call, because repeating an earlier one would repeat its
 * effect.
 *
 * <p>Each operation must succeed on some node. Each node that has not only rejected it must also
 * answer it, but may reject it, as a former leader does.
 */
final class Recovery {
  /** An operation that this many turns do not call may be one that only prepares the test. */
  private static final int MAX_TURNS = 100;

  /** An operation on one node, or on any if that is empty. */
  private record Subject(String operation, Optional<String> node) {
    static Subject onAnyNode(Call<?, ?> call) {
      return new Subject(call.operation.name(), Optional.empty());
    }

    static Subject onItsNode(Call<?, ?> call) {
      return new Subject(call.operation.name(), Optional.of(call.node()));
    }

    static List<Subject> of(Call<?, ?> call) {
      return List.of(onAnyNode(call), onItsNode(call));
    }

    boolean isProvedBy(Call<?, ?> call) {
      return node.isPresent()
          ? call.outcome() != Call.Outcome.UNKNOWN
          : call.outcome() == Call.Outcome.SUCCEEDED;
    }

    @Override
    public String toString() {
      return "'%s'%s".formatted(operation, node.map(" on "::concat).orElse(""));
    }
  }

  /** By subject, its calls that have failed since the last one that did not. */
  private final SequencedMap<Subject, List<Call<?, ?>>> failures = new LinkedHashMap<>();

  /** By subject that has not recovered, its calls since the nodes have. */
  private final SequencedMap<Subject, Integer> attempts = new LinkedHashMap<>();

  private int turns;

  /**
   * @param earlier all calls so far; none may be in flight
   * @param nodes those that turns can still call
   */
  Recovery(List<Call<?, ?>> earlier, List<String> nodes) {
    earlier.forEach(it -> attempts.put(Subject.onAnyNode(it), 0));
    for (Call<?, ?> call : earlier) {
      if (call.outcome() != Call.Outcome.REJECTED && nodes.contains(call.node())) {
        attempts.put(Subject.onItsNode(call), 0);
      }
      Subject.of(call).forEach(it -> count(it, call));
    }
  }

  void ended(Call<?, ?> call) {
    for (Subject subject : Subject.of(call)) {
      count(subject, call);
      attempts.computeIfPresent(subject, (it, count) -> it.isProvedBy(call) ? null : count + 1);
    }
  }

  private void count(Subject subject, Call<?, ?> call) {
    var failed = failures.computeIfAbsent(subject, it -> new ArrayList<>());
    if (subject.isProvedBy(call)) {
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

  private List<Subject> failing() {
    return attempts.keySet().stream().filter(it -> attempts(it) > 0 || wasFailing(it)).toList();
  }

  /** A node whose last calls failed may have left the cluster, and is then never called again. */
  private boolean wasFailing(Subject subject) {
    return subject.node().isEmpty() && failures(subject).size() >= Outcomes.MIN_CALLS;
  }

  private int attempts(Subject subject) {
    return attempts.getOrDefault(subject, 0);
  }

  private List<Call<?, ?>> failures(Subject subject) {
    return failures.getOrDefault(subject, List.of());
  }

  /** Returns the verdict on an operation that still fails when the time to settle is over. */
  Optional<CheckResult> verdict() {
    List<Subject> failing = failing();
    return failing.stream()
        .filter(it -> attempts(it) >= Outcomes.MIN_CALLS && !isRejected(it))
        .findFirst()
        .map(it -> CheckResult.broken(Driver.RECOVERS, describe(it) + adviceOnNode(it), List.of()))
        .or(
            () ->
                failing.stream()
                    .findFirst()
                    .map(it -> CheckResult.unknown(Driver.RECOVERS, describe(it) + advice(it))));
  }

  /** A rejection may be a decision, such as "sold out", or an outage that never ends. */
  private boolean isRejected(Subject subject) {
    return failures(subject).getLast().outcome() == Call.Outcome.REJECTED;
  }

  private String describe(Subject subject) {
    return "%s did not succeed within the time to settle: its last %d calls failed, %d of them after the nodes had recovered; the last, %s"
        .formatted(
            subject, failures(subject).size(), attempts(subject), failures(subject).getLast());
  }

  private String advice(Subject subject) {
    return isRejected(subject)
        ? ". If it should be refused, return the refusal as its result"
        : ". Let more turns call it, or give the run more time to settle";
  }

  private static String adviceOnNode(Subject subject) {
    return subject.node().isPresent()
        ? ". If that node should refuse it, fail with a RejectedException"
        : "";
  }

  /** Returns a line for the report that names the operations of which nothing is known. */
  Optional<String> summary() {
    var uncalled =
        attempts.keySet().stream()
            .filter(it -> it.node().isEmpty() && attempts(it) == 0)
            .map(Subject::operation)
            .sorted()
            .toList();
    return uncalled.isEmpty()
        ? Optional.empty()
        : Optional.of("Not called again after the faults: " + String.join(", ", uncalled));
  }
}
