package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.operations.StatusReport.Kind;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.core.extension.ReplicatedParts.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * What the reachable nodes have reported about a replicated part that the journal does not operate.
 *
 * @param reports by node; not empty
 */
record PartSurvey(Survey survey, String name, SortedMap<String, Part> reports) {

  /** Returns the parts that any node runs, by name. */
  static List<PartSurvey> all(Survey survey) {
    Map<String, PartSurvey> all = new TreeMap<>();
    for (NodeInfo info : survey.nodes().values()) {
      for (Part part : info.parts().orElse(List.of())) {
        all.computeIfAbsent(part.name(), name -> new PartSurvey(survey, name, new TreeMap<>()))
            .reports()
            .put(info.node(), part);
      }
    }
    return List.copyOf(all.values());
  }

  boolean isInBackup() {
    return reports.values().stream().allMatch(Part::inBackup);
  }

  /** A deploy waits for a clean status, so a part that it adds or removes is only a notice. */
  Stream<String> notices() {
    return replicas().filter(this::awaitsDeploy).map(this::runsWithout);
  }

  /**
   * Reports the part's problems.
   *
   * @param journalNodes the nodes that have ever reported to this node's journal
   * @return how many more nodes can fail; -1 if some requests fail already
   */
  int check(Collection<String> journalNodes, BiConsumer<Kind, String> problems) {
    disagreement().ifPresent(it -> problems.accept(Kind.SETTINGS, it));
    // The other nodes may be waiting for such a replica, which must not hold a deploy up either.
    boolean isComplete = replicas().noneMatch(it -> isUnknown(it, journalNodes));
    SortedMap<String, String> missing = new TreeMap<>();
    replicas()
        .filter(it -> !isUnknown(it, journalNodes) && (isComplete || !reports.containsKey(it)))
        .forEach(node -> whyMissing(node).ifPresent(it -> missing.put(node, it)));
    missing.values().forEach(it -> problems.accept(Kind.REPLICA, it));
    if (isComplete) {
      reports.forEach(
          (node, part) ->
              part.problems()
                  .forEach(it -> problems.accept(Kind.REPLICA, "on " + node + ", " + it)));
    }
    int tolerated = Integer.MAX_VALUE;
    for (List<String> set : replicaSets().toList()) {
      var up = set.stream().filter(it -> !missing.containsKey(it)).toList();
      tolerated = Math.min(tolerated, up.size() - (set.size() / 2 + 1));
      if (tolerated < 0) {
        problems.accept(
            Kind.QUORUM,
            "%s has no quorum, so its requests can fail: of its replicas %s, only %s can serve"
                .formatted(name, set, up));
        return -1;
      }
      // A replica that awaits a deploy is no problem yet, but it cannot stand in for another.
      int serving = (int) up.stream().filter(it -> !awaitsDeploy(it)).count();
      tolerated = Math.clamp(serving - (set.size() / 2 + 1), 0, tolerated);
    }
    return tolerated;
  }

  /** Layouts without a common replica belong to separate parts, which only share their name. */
  private Optional<String> disagreement() {
    SortedMap<String, List<String>> nodes = new TreeMap<>();
    reports.forEach(
        (node, part) ->
            part.layout()
                .filter(_ -> reports.values().stream().anyMatch(it -> conflict(part, it)))
                .ifPresent(it -> nodes.computeIfAbsent(it, _ -> new ArrayList<>()).add(node)));
    return nodes.entrySet().stream()
        .map(it -> it.getValue() + " with " + it.getKey())
        .reduce((all, next) -> all + "; " + next)
        .map(
            it ->
                "the nodes place the keys of %s differently, so reads can miss acknowledged writes: %s. Give the nodes that differ the settings with which the data was first written, and restart them with empty folders, one at a time"
                    .formatted(name, it));
  }

  private static boolean conflict(Part one, Part other) {
    return other.layout().isPresent()
        && !other.layout().equals(one.layout())
        && !Collections.disjoint(replicasOf(one), replicasOf(other));
  }

  private static List<String> replicasOf(Part part) {
    return part.replicaSets().stream().flatMap(List::stream).distinct().toList();
  }

  private Stream<List<String>> replicaSets() {
    return reports.values().stream().flatMap(it -> it.replicaSets().stream()).distinct();
  }

  private Stream<String> replicas() {
    return replicaSets().flatMap(List::stream).distinct().sorted();
  }

  /**
   * Returns whether a replica runs, but says nothing about the part: it does not use the journal,
   * has version 0.6, or has another release of the application.
   */
  private boolean isUnknown(String node, Collection<String> journalNodes) {
    NodeInfo info = survey.nodes().get(node);
    return info == null
        ? !journalNodes.contains(node)
            && reports.values().stream().anyMatch(it -> it.discovered().contains(node))
        : info.parts().isEmpty() || awaitsDeploy(node);
  }

  private boolean awaitsDeploy(String node) {
    NodeInfo info = survey.nodes().get(node);
    return info != null
        && info.parts().isPresent()
        && !reports.containsKey(node)
        && !info.starting()
        && survey.mayBeDeploying();
  }

  private Optional<String> whyMissing(String node) {
    NodeInfo info = survey.nodes().get(node);
    Part own = reports.get(node);
    if (info == null) {
      return Optional.of(
          "%s is unreachable, and a replica of %s. Start it. %s"
              .formatted(node, name, reports.values().iterator().next().ifLost()));
    } else if (own == null && !info.starting()) {
      return Optional.of(runsWithout(node));
    }
    return (own == null ? Optional.of("is starting") : own.obstacle())
        .map(
            it ->
                "%s does not count as a replica of %s yet, because it %s. Stop no other node"
                    .formatted(node, name, it));
  }

  private String runsWithout(String node) {
    return "%s runs without %s, although it is one of its replicas. Complete the deploy that adds or removes it, or start it when that node starts"
        .formatted(node, name);
  }
}
