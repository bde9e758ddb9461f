package dev.troupe.clusterjournal.admin;

import dev.troupe.clusterjournal.protocol.Admin.Membership;
import dev.troupe.clusterjournal.protocol.Admin.Plan;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.node.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Checks an operator's request against a survey, and decides which voters each group is to have.
 *
 * @param survey every group must have a leader in it, except for {@link #returning}
 * @param last the newest plan in the log
 */
@API(status = API.Status.INTERNAL)
public record Plans(Survey survey, Optional<Plan> last) {

  private static final int MAX_REPLICATION_FACTOR = 9;

  /** Spreads the replicas evenly over these nodes, and moves as few as that allows. */
  public Plan resizing(List<String> nodes, int factor) {
    if (factor < 1 || factor > MAX_REPLICATION_FACTOR) {
      throw new RejectedException(
          "the replication factor is %d: use 1 to %d".formatted(factor, MAX_REPLICATION_FACTOR));
    }
    var names = new TreeSet<>(nodes);
    if (names.size() < Math.max(factor, nodes.size())) {
      throw new RejectedException(
          "the nodes are %s: list at least %d, each once".formatted(nodes, factor));
    }
    var voters = voters();
    requireRunning(names);
    spread(voters.values(), names, factor);
    return plan("resize to %s with replication factor %d".formatted(names, factor), voters);
  }

  /**
   * Substitutes one node for another, also in a plan that is still in progress.
   *
   * @param mayShrink whether a group that has both nodes may lose a voter
   */
  public Plan replacing(String gone, String by, boolean mayShrink) {
    String description = "replace %s with %s".formatted(gone, by);
    var voters = voters();
    last.filter(it -> !it.done()).stream()
        .flatMap(it -> it.groups().stream())
        .forEach(it -> voters.replace(it.group(), new TreeSet<>(it.voters())));
    // Below feature level 2, nothing records an earlier call.
    boolean isRetry =
        last.map(it -> it.description().equals(description))
            .orElse(!canRecord() && survey.members().contains(by));
    if (!isRetry && !survey.members().contains(gone)) {
      throw new RejectedException(
          "'%s' holds no replica: check the name. The journal is on %s"
              .formatted(gone, survey.members()));
    }
    if (gone.equals(by)) {
      throw new RejectedException(
          by + " cannot replace itself. If it lost its disk, start it with empty folders");
    }
    requireRunning(List.of(by));
    voters.forEach(
        (group, names) -> {
          if (names.remove(gone) && !names.add(by) && !mayShrink) {
            throw new RejectedException(
                "%s is already a voter of %s, which would lose a replica: name another node, or resize the journal"
                    .formatted(by, survey.groups().get(group).name()));
          }
        });
    return plan(description, voters);
  }

  /** Returns the groups to the voters that they had before a new cluster was forced. */
  Plan returning(List<String> lostNodes) {
    var voters = voters();
    survey.layout().lostDisks().orElse(List.of()).stream() // of an interrupted earlier attempt
        .filter(it -> lostNodes.contains(it.node()))
        .forEach(it -> voters.get(it.group()).add(it.node()));
    return plan("restore the replicas on " + lostNodes, voters);
  }

  /** Returns whether the group that stores plans has the feature level for them. */
  public boolean canRecord() {
    return survey.groups().getFirst().members().orElseThrow().featureLevel()
        >= FeatureLevel.LEVEL_2;
  }

  /** Returns why the members cannot be changed now. */
  public static Optional<String> leaderless(Survey survey) {
    return Stream.concat(Stream.of(survey.groups().getFirst()), survey.existingGroups().stream())
        .filter(group -> group.leader().isEmpty())
        .map(group -> group.name() + " has no leader: see the journal's status")
        .findFirst();
  }

  /** Returns why this node cannot take replicas now. */
  public static Optional<String> absent(Survey survey, String node) {
    return survey
        .fullyDeployed()
        .allGroups()
        .filter(GroupSurvey::exists)
        .filter(group -> !group.replies().containsKey(new NodeId(node)))
        .map(
            group ->
                "%s has not answered yet for %s: check the name, and start that node with its name in %s. These nodes have answered: %s"
                    .formatted(
                        node,
                        group.name(),
                        group.isExtension()
                            ? "troupe.voters, and let it start that group"
                            : "troupe.cluster-journal.nodes and the same number of groups",
                        group.replies().keySet()))
        .findFirst();
  }

  private void requireRunning(Collection<String> nodes) {
    for (String node : nodes) {
      Optional<String> obstacle = absent(survey, node);
      if (obstacle.isPresent()) {
        throw new RejectedException(obstacle.get());
      }
    }
  }

  private SortedMap<Integer, SortedSet<String>> voters() {
    var voters = new TreeMap<Integer, SortedSet<String>>();
    for (GroupSurvey group : survey.existingGroups()) {
      voters.put(group.number(), new TreeSet<>(group.voterNames()));
    }
    return voters;
  }

  /** After a forced new cluster, other nodes may know a newer plan than the log. */
  private Plan plan(String description, SortedMap<Integer, SortedSet<String>> voters) {
    long before =
        Stream.concat(last.stream(), survey.layout().plan().stream())
            .mapToLong(Plan::number)
            .max()
            .orElse(0);
    var groups =
        voters.entrySet().stream()
            .map(it -> new Membership(it.getKey(), 0, List.copyOf(it.getValue())))
            .toList();
    var unmoved = unmoved(voters.values().stream().flatMap(Collection::stream).toList());
    int level = survey.groups().getFirst().members().orElseThrow().featureLevel();
    return new Plan(
        before + 1,
        description,
        groups,
        false,
        Optional.of(unmoved).filter(it -> !it.isEmpty() && level >= FeatureLevel.LEVEL_3));
  }

  /**
   * Returns the voters of the groups that cannot move, and rejects a plan that takes the quorum of
   * one that no node runs. Such a group is where the last plan left it, or else with group 0.
   */
  private SortedMap<String, List<String>> unmoved(List<String> staying) {
    var unmoved = new TreeMap<String, List<String>>();
    for (String name : survey.layout().extensionNames()) {
      String id = survey.layout().incarnation(name).id();
      var running = survey.extensions().stream().filter(it -> it.name().equals(name)).findFirst();
      if (running.isPresent()) {
        running.filter(survey::isPartlyDeployed).ifPresent(it -> unmoved.put(id, it.voterNames()));
        continue;
      }
      List<String> voters =
          last.flatMap(Plan::unmoved)
              .map(it -> it.get(id))
              .orElse(survey.groups().getFirst().voterNames());
      var leaving = voters.stream().filter(it -> !staying.contains(it)).toList();
      if (2 * leaving.size() >= voters.size()
          && leaving.stream().anyMatch(survey.members()::contains)) {
        throw new RejectedException(
            "no node runs the group %1$s, so it cannot move, and would lose its quorum without %2$s. Deploy a release that runs it, or use 'troupe journal delete-group %1$s'"
                .formatted(name, leaving));
      }
      unmoved.put(id, voters);
    }
    return unmoved;
  }

  /** Changes the groups until each has that many of the nodes, and their loads differ by one. */
  static void spread(Collection<SortedSet<String>> groups, SortedSet<String> nodes, int factor) {
    var load = new TreeMap<String, Integer>();
    nodes.forEach(node -> load.put(node, 0));
    for (SortedSet<String> voters : groups) {
      voters.retainAll(nodes);
      voters.forEach(node -> load.merge(node, 1, Integer::sum));
    }
    Comparator<String> byLoad =
        Comparator.<String>comparingInt(load::get).thenComparing(Comparator.naturalOrder());
    for (SortedSet<String> voters : groups) {
      while (voters.size() > factor) {
        String busiest = Collections.max(voters, byLoad);
        voters.remove(busiest);
        load.merge(busiest, -1, Integer::sum);
      }
      while (voters.size() < factor) {
        String idlest = nodes.stream().filter(it -> !voters.contains(it)).min(byLoad).orElseThrow();
        voters.add(idlest);
        load.merge(idlest, 1, Integer::sum);
      }
    }
    while (true) {
      String from = Collections.max(nodes, byLoad);
      String to = Collections.min(nodes, byLoad);
      if (load.get(from) - load.get(to) <= 1) {
        return;
      }
      var voters =
          groups.stream()
              .filter(it -> it.contains(from) && !it.contains(to))
              .findFirst()
              .orElseThrow();
      voters.remove(from);
      voters.add(to);
      load.merge(from, -1, Integer::sum);
      load.merge(to, 1, Integer::sum);
    }
  }
}
