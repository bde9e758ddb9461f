package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.operations.StatusReport.Kind;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.monitoring.Monitoring;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/** Publishes the {@link StatusReport} as gauges, so that alerts see what the status shows. */
@API(status = API.Status.INTERNAL)
public record StatusMetrics(Monitoring monitoring, JournalRuntime groups, Set<String> published) {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** A survey asks every node, so none is taken before an exporter reads the metrics. */
  public static void startWhenExported(ActorSystem<?> system, JournalRuntime groups) {
    var metrics = new StatusMetrics(Monitoring.get(system), groups, new ConcurrentSkipListSet<>());
    var behavior =
        Behaviors.<Done>withTimers(
            timers -> {
              var consumers = new ConsumerGauges(system, groups);
              timers.startTimerWithFixedDelay(Done.done(), Duration.ofSeconds(1), INTERVAL);
              return Behaviors.receiveMessage(
                  tick -> {
                    groups
                        .survey()
                        .thenAccept(
                            survey -> {
                              metrics.publish(survey);
                              consumers.update(metrics.leadsFirstGroup(survey));
                            });
                    return Behaviors.same();
                  });
            });
    metrics
        .monitoring
        .meters()
        .whenExported()
        .thenRun(() -> Actors.start(system, "cluster-journal-metrics", behavior));
  }

  private boolean leadsFirstGroup(Survey survey) {
    return survey
        .groups()
        .getFirst()
        .leader()
        .filter(it -> it.node().equals(groups.node().id()))
        .isPresent();
  }

  private void publish(Survey survey) {
    var report = StatusReport.of(survey, groups);
    for (Kind kind : Kind.values()) {
      monitoring.measure("journal-problems", "kind", kind, "count", report.count(kind));
    }
    var own = survey.nodes().get(groups.node().id().name());
    monitoring.measure(
        "journal-survey",
        "tolerated",
        report.status().toleratedFailures(),
        "free",
        own == null || own.replicas().isEmpty() ? Double.NaN : (double) own.freeBytes(),
        "age",
        groups.repository().age().map(it -> it.toMillis() / 1000.0).orElse(Double.NaN));
    var levels = new TreeMap<String, Double>();
    published.forEach(it -> levels.put(it, Double.NaN)); // unless it still exists
    survey
        .allGroups()
        .forEach(
            group ->
                group
                    .members()
                    .ifPresent(it -> levels.put(group.name(), (double) it.featureLevel())));
    published.addAll(levels.keySet());
    levels.forEach(
        (group, level) -> monitoring.measure("group-level", "group", group, "level", level));
  }
}
