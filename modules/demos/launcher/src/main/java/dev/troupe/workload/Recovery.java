package dev.troupe.workload;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.troupe.checkers.CheckResult;
import dev.troupe.workload.Subject.OnAnyNode;
import dev.troupe.workload.Subject.OnEntity;
import dev.troupe.workload.Subject.OnNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether the clients' operations succeed again, from calls that begin after the nodes have
 * recovered. Only a turn can supply such a call, because repeating an earlier one would repeat its
 * effect.
 *
 * <p>Each operation must succeed on some node. Each node that has not only rejected it must also
 * answer it, and so must each entity of the audit's fixed list that it has named. A {@link Streak}
 * and the {@link Repeats} cover the other entities.
 */
final class Recovery {
  /** What this many turns do not call may only have prepared the test. */
  private static final int MAX_TURNS = 100;

  /** Even if only a quarter of the turns call an operation, these choose nearly every entity. */
  private static final int TURNS_PER_ENTITY = 25;

  private static final int MAX_TURNS_FOR_ENTITIES = 500;

  /** Limits the series without a failure, which every pass has to wait for. */
  private static final Duration LONGEST_SERIES = Duration.ofSeconds(50);

  /** A series has these even at the lowest rates. */
  private static final int MIN_TURNS = 10;

  /** By subject, its calls that have failed since the last one that did not. */
  private final SequencedMap<Subject, List<Call<?, ?>>> failures = new LinkedHashMap<>();

  /** By subject that has not recovered, its calls since the nodes have. */
  private final SequencedMap<Subject, Integer> attempts = new LinkedHashMap<>();

  private final Set<String> entities;
  private final int turnsForEntities;
  private final Set<String> answeringEntities = new TreeSet<>();
  private final Streak streak;
  private int turns;

  /**
   * @param earlier all calls so far; none may be in flight
   * @param nodes those that turns can still call
   * @param entities their ids, as JSON
   * @param interval the time between two further turns
   */
  Recovery(List<Call<?, ?>> earlier, List<String> nodes, Set<String> entities, Duration interval) {
    this.entities = entities;
    streak = new Streak((int) Math.max(MIN_TURNS, LONGEST_SERIES.dividedBy(interval)));
    turnsForEntities = Math.min(TURNS_PER_ENTITY * entities.size(), MAX_TURNS_FOR_ENTITIES);
    earlier.forEach(it -> attempts.put(OnAnyNode.of(it), 0));
    for (Call<?, ?> call : earlier) {
      if (call.outcome() != Call.Outcome.REJECTED && nodes.contains(call.node())) {
        attempts.put(OnNode.of(call), 0);
      }
    }
    earlier.stream().flatMap(this::entitiesOf).forEach(it -> attempts.put(it, 0));
    earlier.forEach(call -> pending(call).forEach(it -> count(it, call)));
  }

  /**
   * Returns the listed entities that a call names. The number of its turn is taken for a request
   * id, which never recurs, unless a failure could concern nothing else.
   */
  private Stream<OnEntity> entitiesOf(Call<?, ?> call) {
    var listed = OnEntity.candidates(call).filter(it -> entities.contains(it.entity())).toList();
    var others = listed.stream().filter(it -> !it.hasNumber(call.turn)).toList();
    return (others.isEmpty() && call.outcome() == Call.Outcome.UNKNOWN ? listed : others).stream();
  }

  private List<Subject> pending(Call<?, ?> call) {
    return Subject.of(call).stream().filter(attempts::containsKey).toList();
  }

  void ended(Call<?, ?> call) {
    streak.ended(call);
    Stream.<Subject>concat(Stream.of(OnAnyNode.of(call), OnNode.of(call)), entitiesOf(call))
        .filter(it -> !failures.containsKey(it))
        .forEach(it -> attempts.put(it, 0));
    for (Subject subject : pending(call)) {
      count(subject, call);
      if (subject.isProvedBy(call)) {
        attempts.remove(subject);
        if (subject instanceof OnEntity it) {
          answeringEntities.add(it.entity());
        }
      } else {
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
    streak.turnBegan();
    turns += hasNoFailedAttempt() ? 1 : 0;
  }

  private boolean hasNoFailedAttempt() {
    return attempts.values().stream().allMatch(it -> it == 0);
  }

  Optional<Instant> lastFailure() {
    return streak.lastFailure();
  }

  boolean needsTurn() {
    return !failing().isEmpty() || streak.needsTurn() || awaitsCall();
  }

  /** Returns whether a further turn may yet choose what has not been called again. */
  private boolean awaitsCall() {
    return (!attempts.isEmpty() && turns < MAX_TURNS)
        || (turns < turnsForEntities && uncalledEntities().findAny().isPresent());
  }

  /**
   * Returns whether further turns are progress, which can be true only a limited number of times.
   */
  boolean isProgressing() {
    return streak.isGrowing() || (hasNoFailedAttempt() && awaitsCall());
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
        .filter(it -> attempts(it) >= Outcomes.MIN_CALLS && !isDeclined(it))
        .findFirst()
        .map(it -> CheckResult.broken(Driver.RECOVERS, describe(it) + adviceOnNode(it), List.of()))
        .or(
            () ->
                failing.stream()
                    .findFirst()
                    .map(it -> CheckResult.unknown(Driver.RECOVERS, describe(it) + advice(it))))
        .or(() -> streak.shortfall().map(it -> CheckResult.unknown(Driver.RECOVERS, it)))
        .or(
            () ->
                uncalled()
                    .filter(_ -> needsTurn())
                    .map(
                        it ->
                            CheckResult.unknown(
                                Driver.RECOVERS,
                                "the time to settle was over. %s. Raise the script's settle"
                                    .formatted(it))));
  }

  /** A rejection or an error may be a decision, such as "sold out", or an endless outage. */
  private boolean isDeclined(Subject subject) {
    return failures(subject).getLast().reply.kind() != Reply.Kind.UNKNOWN;
  }

  private String describe(Subject subject) {
    return "%s did not succeed within the time to settle: its last %d calls failed, %d of them after the nodes had recovered; the last, %s"
        .formatted(
            subject, failures(subject).size(), attempts(subject), failures(subject).getLast());
  }

  private String advice(Subject subject) {
    return isDeclined(subject)
        ? ". If it should be refused, return the refusal as its result. If it needs longer to recover, raise the script's settle"
        : ". Let more turns call it, or give the run more time to settle";
  }

  private static String adviceOnNode(Subject subject) {
    return subject instanceof OnNode
        ? ". If that node should refuse it, fail with a RejectedException"
        : "";
  }

  /** Returns the lines of the report that say what the confirmation has covered. */
  List<String> summary() {
    var entities =
        Optional.of(answeringEntities.size())
            .filter(it -> it > 0)
            .map("Entities of the audit's fixed list that answered again: %d"::formatted);
    return Stream.of(entities, streak.summary(), uncalled()).flatMap(Optional::stream).toList();
  }

  /** Names the operations and entities of which nothing is known. */
  private Optional<String> uncalled() {
    var operations = uncalled(OnAnyNode.class).map(Subject::operation).sorted().toList();
    var values =
        uncalledEntities()
            .collect(groupingBy(OnEntity::field, LinkedHashMap::new, counting()))
            .entrySet()
            .stream()
            .map(it -> it.getKey().describe(it.getValue()));
    var uncalled = Stream.concat(operations.stream(), values).toList();
    return uncalled.isEmpty()
        ? Optional.empty()
        : Optional.of("Not called again after the faults: " + String.join(", ", uncalled));
  }

  /** Leaves out those of an operation that has not succeeded again at all. */
  private Stream<OnEntity> uncalledEntities() {
    return uncalled(OnEntity.class)
        .filter(it -> !attempts.containsKey(new OnAnyNode(it.operation())));
  }

  private <S extends Subject> Stream<S> uncalled(Class<S> kind) {
    return attempts.keySet().stream()
        .filter(it -> kind.isInstance(it) && attempts(it) == 0)
        .map(kind::cast);
  }
}
