package dev.troupe.simulation;

import com.typesafe.config.Config;
import dev.troupe.core.extension.OpenedQueues;
import dev.troupe.simulation.pekko.Substitutions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a pass of a {@link ClusterCheck} means. */
record CheckReport(
    ClusterCheck check, Simulation sim, Optional<String> workload, List<String> unfinished) {
  static final String INTERRUPTED_WRITE = "interrupted write";

  String text() {
    Config config = sim.registry().servers().getFirst().incarnation().system().settings().config();
    return "ClusterCheck passed with seed %d, in %d simulated minutes.%n%s%s%s"
        .formatted(
            sim.seed(),
            sim.time().toMinutes(),
            section("Replaced", replaced(config)),
            section("Exercised", exercised()),
            section("Not checked", unchecked(config)));
  }

  private List<String> replaced(Config config) {
    var all = new ArrayList<>(List.of("the network, disks, threads, time and randomness"));
    all.addAll(Substitutions.replacedIn(config));
    if (sim.database().hasSql()) {
      all.add(
          "the SQL database by H2, which takes no time, and accepts some SQL that PostgreSQL rejects");
    }
    return all;
  }

  private List<String> exercised() {
    var activity = sim.database().activity();
    var all = new ArrayList<String>();
    var stages =
        Stream.concat(check.stages.stream().map(Enum::name), check.ownStages.keySet().stream());
    all.add("the stages " + stages.filter(it -> sim.timesReached(it) > 0).distinct().toList());
    workload.ifPresent(all::add);
    count(all, sim.timesReached(INTERRUPTED_WRITE), "crashes during a write");
    count(all, activity.requests(), "requests of persistence plugins");
    count(all, activity.statements(), "SQL statements");
    activity.projections().names().forEach(it -> all.add("a projection of " + it));
    return all;
  }

  private List<String> unchecked(Config config) {
    var activity = sim.database().activity();
    var all = new ArrayList<String>();
    all.add(
        workload.isPresent()
            ? "lost or repeated data, unless your assertions notice it"
            : "requests and their data: there is no workload");
    all.add("failures that your code catches");
    if (check.clients.isPresent()) {
      all.add(
          "a stuck entity that passivation or a later stage repaired, unless its requests failed in an audit");
    }
    var parked = sim.events().stream().filter(it -> it.what().equals("saga-parked")).toList();
    if (!parked.isEmpty()) {
      all.add(
          "what becomes of the sagas that were parked: %d. The first: %s"
              .formatted(parked.size(), parked.getFirst().text("reason")));
    }
    // Each replica reports a job, and does so again when it recovers.
    long deadJobs =
        sim.events().stream()
            .filter(it -> it.what().equals("job-dead-lettered"))
            .map(it -> it.text("job"))
            .distinct()
            .count();
    count(all, deadJobs, "what becomes of dead-lettered jobs");
    all.addAll(unfinished);
    List<String> queues =
        OpenedQueues.withoutWorker(
            sim.nodes().stream()
                .filter(SimulatedNode::isUp)
                .map(it -> it.incarnation().system())
                .toList());
    if (!queues.isEmpty()) {
      all.add("the jobs of the queues %s, for which no node starts a worker".formatted(queues));
    }
    sim.context()
        .sharedState()
        .streams()
        .excusedLines()
        .forEach(
            it ->
                all.add(
                    "whether the stream of %s, which seems finite, needed a restart after its failure"
                        .formatted(it)));
    List<String> unread = activity.projections().unreadTags(sim.database());
    if (!unread.isEmpty()) {
      all.add("the events with the tags %s, which no Pekko Projection reads".formatted(unread));
    }
    int types = sim.context().sharedState().writeTrap().types().size();
    if (types > StorageFaults.MAX_TYPES) {
      all.add(
          "crashes during the writes of %d of %d classes"
              .formatted(types - StorageFaults.MAX_TYPES, types));
    }
    var missing =
        Stream.of(ClusterStage.values()).filter(it -> sim.timesReached(it.name()) == 0).toList();
    if (!missing.isEmpty()) {
      all.add("the stages " + missing);
    }
    if (check.previous.isEmpty()) {
      all.add("an update from other code: there is no previousRelease");
    }
    if (activity.requests() > 0 && Substitutions.wasUnset(config, "journal")) {
      all.add("the journal of production: none is set, so the simulated database stood in");
    }
    if (Substitutions.wasUnset(config, "seed-nodes")) {
      all.add("how production finds its nodes: nothing is set, so they were given seed nodes");
    }
    if (!sim.database().isJournal()) {
      all.add("whether readers of the journal have caught up, unless they fail");
    }
    if (sim.context().sharedState().hasBoundHttp()) {
      all.add("the HTTP routes, which received no request");
    }
    activity.failedStatements().stream()
        .limit(3)
        .forEach(
            it -> all.add("the statement '%s', which failed before the last minute".formatted(it)));
    ClusterInvariants.EXEMPTIONS.forEach(it -> count(all, sim.timesReached(it), it));
    return all;
  }

  private static void count(List<String> all, long count, String what) {
    if (count > 0) {
      all.add(what + ": " + count);
    }
  }

  private static String section(String title, List<String> items) {
    var text = new StringBuilder("  " + title + System.lineSeparator());
    items.forEach(it -> text.append("    - ").append(it).append(System.lineSeparator()));
    return text.toString();
  }
}
