package dev.troupe.workload;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.troupe.checkers.CheckResult;
import dev.troupe.workload.Subject.OnAnyNode;
import dev.troupe.workload.Subject.OnNode;
import dev.troupe.workload.Subject.WithValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Decides whether the clients' operations succeed again, from calls that begin after the nodes have
 * recovered. Only a turn can supply such a call, because repeating an earlier one would repeat its
 * effect.
 *
 * <p>Each operation must succeed on some node. Each node that has not only rejected it must also
 * answer it, and so must each entity that it has named.
 */
final class Recovery {
  /** What this many turns do not call may only have prepared the test. */
  private static final int MAX_TURNS = 100;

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
    earlier.forEach(it -> attempts.put(OnAnyNode.of(it), 0));
    for (Call<?, ?> call : earlier) {
      if (call.outcome() != Call.Outcome.REJECTED && nodes.contains(call.node())) {
        attempts.put(OnNode.of(call), 0);
      }
    }
    WithValue.ofEntities(earlier).forEach(it -> attempts.put(it, 0));
    earlier.forEach(call -> pending(call).forEach(it -> count(it, call)));
  }

  private List<Subject> pending(Call<?, ?> call) {
    return Subject.of(call).stream().filter(attempts::containsKey).toList();
  }

  void ended(Call<?, ?> call) {
    // While the whole operation is down, its failures say nothing about one entity.
    boolean isDown = attempts.containsKey(OnAnyNode.of(call));
    for (Subject subject : pending(call)) {
      count(subject, call);
      if (subject.isProvedBy(call)) {
        attempts.remove(subject);
      } else if (!(isDown && subject instanceof WithValue)) {
        attempts.merge(subject, 1, Integer::sum);
      }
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
    return subject instanceof OnAnyNode && failures(subject).size() >= Outcomes.MIN_CALLS;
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
    return subject instanceof OnNode
        ? ". If that node should refuse it, fail with a RejectedException"
        : "";
  }

  /**
   * Returns a line for the report that names the operations and entities of which nothing is known.
   */
  Optional<String> summary() {
    var operations = uncalled(OnAnyNode.class).map(Subject::operation).sorted().toList();
    var values =
        uncalled(WithValue.class)
            .filter(it -> !attempts.containsKey(new OnAnyNode(it.operation())))
            .collect(groupingBy(WithValue::field, LinkedHashMap::new, counting()))
            .entrySet()
            .stream()
            .map(it -> it.getKey().describe(it.getValue()));
    var uncalled = Stream.concat(operations.stream(), values).toList();
    return uncalled.isEmpty()
        ? Optional.empty()
        : Optional.of("Not called again after the faults: " + String.join(", ", uncalled));
  }

  private <S extends Subject> Stream<S> uncalled(Class<S> kind) {
    return attempts.keySet().stream()
        .filter(it -> kind.isInstance(it) && attempts(it) == 0)
        .map(kind::cast);
  }
}
