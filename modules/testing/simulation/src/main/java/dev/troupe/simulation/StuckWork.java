package dev.troupe.simulation;

import dev.troupe.core.extension.OpenedQueues;
import dev.troupe.core.monitoring.Meters;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Finds the work of a {@link ClusterCheck} that has stopped, and so causes no more failed attempts.
 *
 * @param allowed the outboxes, views and queues that may be stuck
 */
record StuckWork(Simulation sim, boolean allowsParkedSagas, Set<String> allowed) {
  private static final int MAX_LAG_SECONDS = 60;

  private static final String PARKED = "saga-parked";

  private static final Map<String, String> PROBLEMS =
      Map.of(
          PARKED,
          "a saga was parked: %s. If this is expected, call allowParkedSagas()",
          "saga-waiting",
          "a saga waits for a deploy: %s",
          "step-unreadable",
          "a saga's step waits for a deploy: %s",
          "saga-version-refused",
          "a version of a saga cannot run: %s");

  /** The gauges of sagas that no running code can continue. Their events may be long past. */
  private static final List<String> STRANDED =
      List.of("troupe.sagas.stranded", "troupe.sagas.without.node");

  Optional<String> stranded() {
    return STRANDED.stream()
        .flatMap(this::positive)
        .findFirst()
        .map(
            it ->
                "a saga waits for a deploy: this release lacks version %s of '%s'. Keep a version until its sagas have finished"
                    .formatted(it.tagValues.get(1), it.tagValues.get(0)));
  }

  /** Describes an outbox, view or queue that has dead letters or an old backlog. */
  Optional<String> backlog() {
    // Another application may work on such a queue, so the report only names it.
    List<String> withoutWorker = OpenedQueues.withoutWorker(systems().toList());
    return Stream.of(
            positive("troupe.dead.letters")
                .filter(it -> !it.tagValues.get(0).equals("saga"))
                .flatMap(it -> describe(it.tagValues.get(0), it.tagValues.get(1), "dead letters")),
            lagging("outbox", List.of()),
            lagging("view", List.of()),
            lagging("queue", withoutWorker))
        .flatMap(problems -> problems)
        .findFirst();
  }

  private Stream<String> lagging(String kind, List<String> except) {
    return positive("troupe.%s.lag.seconds".formatted(kind))
        .filter(it -> it.value() > MAX_LAG_SECONDS && !except.contains(it.tagValues.get(0)))
        .flatMap(
            it ->
                describe(
                    kind,
                    it.tagValues.get(0),
                    "work that has waited for %.0f s".formatted(it.value())));
  }

  private Stream<String> describe(String kind, String name, String problem) {
    String subject = kind.equals("job") ? "queue" : kind;
    return allowed.contains(name)
        ? Stream.empty()
        : Stream.of(
            "the %s '%s' has %s. If this is expected, call allowStuckWork(\"%s\")"
                .formatted(subject, name, problem, name));
  }

  private Stream<Meters.Series> positive(String metric) {
    return systems().flatMap(it -> Monitoring.get(it).meters().positive(metric).stream());
  }

  List<Call<?>> unfinishedCalls() {
    return systems().flatMap(it -> Runner.unfinishedWork(it).stream()).toList();
  }

  /** Describes those of the calls that have not ended since. They may hang, or just take long. */
  List<String> stillUnfinished(List<Call<?>> earlier) {
    Set<Call<?>> now = Set.copyOf(unfinishedCalls());
    return earlier.stream()
        .filter(now::contains)
        .map(Call::describe)
        .distinct()
        .map(it -> "whether " + it + " ever ends: a call lasted for the whole final minute")
        .toList();
  }

  private Stream<ActorSystem<?>> systems() {
    return sim.nodes().stream().filter(SimulatedNode::isUp).map(it -> it.incarnation().system());
  }

  /** Returns a position for {@link #latestAfter}. */
  int position() {
    return sim.events().size();
  }

  Optional<String> latestAfter(int position) {
    List<TraceEvent> events = sim.events();
    return events.subList(position, events.size()).reversed().stream()
        .filter(it -> PROBLEMS.containsKey(it.what()))
        .filter(it -> !allowsParkedSagas || !it.what().equals(PARKED))
        .findFirst()
        .map(it -> PROBLEMS.getOrDefault(it.what(), "%s").replace("%s", it.text("reason")));
  }
}
