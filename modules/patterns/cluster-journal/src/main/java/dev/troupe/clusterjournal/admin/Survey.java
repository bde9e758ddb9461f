package dev.troupe.clusterjournal.admin;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.LostDisk;
import dev.troupe.clusterjournal.protocol.Admin.Plan;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What the reachable nodes have reported at about the same time.
 *
 * @param nodes the nodes that have replied, by name
 * @param groups all groups of the settings and of the layout, by number
 * @param extensions the groups of the extensions that those nodes run, by name
 */
@API(status = API.Status.INTERNAL)
public record Survey(
    Layout layout,
    SortedMap<String, NodeInfo> nodes,
    List<GroupSurvey> groups,
    List<GroupSurvey> extensions) {

  /** How long after the start of a node a deploy counts as in progress. */
  private static final Duration DEPLOY_STEP = Duration.ofMinutes(10);

  /** A group, and the voters that it is to have. */
  public record Target(GroupSurvey group, List<String> voters) {}

  /**
   * Returns what a plan means for each group. The extensions get the voters of group 0, but one
   * that is {@linkplain #isPartlyDeployed partly deployed} only if it can move now, or would lose
   * its quorum with the nodes that leave.
   */
  public List<Target> targets(Plan plan) {
    var own = plan.groups().stream().map(it -> new Target(group(it.group()), it.voters()));
    List<String> first = plan.groups().getFirst().voters();
    var others =
        extensions.stream()
            .filter(GroupSurvey::exists)
            .filter(it -> !isPartlyDeployed(it) || it.canMoveTo(first) || !it.hasMajorityIn(first))
            .map(it -> new Target(it, first));
    return Stream.concat(own, others).toList();
  }

  /** Returns the joining nodes that have not shown that they are rid of a disk declared lost. */
  Stream<String> mayHaveLostDisks(Target target) {
    GroupSurvey group = target.group();
    return layout.lostDisks().orElse(List.of()).stream()
        .filter(it -> it.group() == group.number() && target.voters().contains(it.node()))
        .filter(it -> !group.voterNames().contains(it.node()))
        .filter(it -> group.mayHaveDisk(new NodeId(it.node()), it.identity()))
        .map(LostDisk::node);
  }

  /** Returns the voters of an extension's group whose nodes have replied, but do not run it. */
  public List<NodeInfo> runningWithout(GroupSurvey group) {
    return group
        .members()
        .or(() -> group.replies().values().stream().map(Status::members).findFirst())
        .stream()
        .flatMap(it -> it.voters().stream())
        .flatMap(it -> Stream.ofNullable(nodes.get(it.name())))
        .filter(it -> group.isExtension() && !it.members().contains(group.name()))
        .toList();
  }

  /**
   * Returns whether a voter runs a release without this group, as during a deploy that adds or
   * removes it. A node that has just started proves nothing about a group that exists: it may be
   * about to run it.
   */
  public boolean isPartlyDeployed(GroupSurvey group) {
    return runningWithout(group).stream().anyMatch(it -> !it.starting() || !group.exists());
  }

  /**
   * Returns this survey without the groups that are partly deployed, for which no procedure waits.
   */
  public Survey fullyDeployed() {
    return new Survey(
        layout, nodes, groups, extensions.stream().filter(it -> !isPartlyDeployed(it)).toList());
  }

  /**
   * Returns whether the application uses a group on no node, and a majority of its voters is gone,
   * so that waiting for it is of no use.
   */
  public boolean isUnusedAndLost(GroupSurvey group) {
    var voters = group.voterNames();
    return group.isExtension()
        && running(group.name()).isEmpty()
        && nodes.values().stream().noneMatch(NodeInfo::starting)
        && voters.stream().map(NodeId::new).filter(group::hasVote).count() <= voters.size() / 2;
  }

  /** Returns the nodes whose application has started a member or a client of a group. */
  public List<String> running(String group) {
    return nodes.values().stream()
        .filter(it -> it.extensions().contains(group) || it.clients().contains(group))
        .map(NodeInfo::node)
        .toList();
  }

  /**
   * Returns whether another node has started recently and after this one, as in a deploy that has
   * yet to replace this one. A node of version 0.5 reports no uptime, and does not count.
   */
  public boolean mayAwaitDeploy(NodeInfo node) {
    long limit = Math.min(node.uptime(), DEPLOY_STEP.toMillis());
    return nodes.values().stream().anyMatch(it -> it.uptime() > 0 && it.uptime() < limit);
  }

  /** Returns whether a node has replied, and none of its members has stopped. */
  public boolean isRunning(String node) {
    NodeInfo info = nodes.get(node);
    return info != null && info.failure().isEmpty();
  }

  /**
   * Returns whether a group that seems to have no quorum may get one without an operator: it is
   * being restored, or a voter that has not replied is on a running node, and may even lead it.
   */
  public boolean mayRegainQuorum(GroupSurvey group) {
    return nodes.values().stream()
            .flatMap(it -> it.restore().stream())
            .anyMatch(it -> it.loading().contains(group.name()))
        || group.voterNames().stream()
            .anyMatch(it -> isRunning(it) && !group.replies().containsKey(new NodeId(it)));
  }

  /** Returns whether a node has started so recently that a deploy may be in progress. */
  public boolean mayBeDeploying() {
    return nodes.values().stream()
        .anyMatch(it -> it.uptime() > 0 && it.uptime() < DEPLOY_STEP.toMillis());
  }

  private GroupSurvey group(int number) {
    return number < groups.size() ? groups.get(number) : GroupSurvey.ofJournal(number, layout);
  }

  /** Returns the feature level of the journal's first group; 0 if no member has replied. */
  public int featureLevel() {
    return groups.getFirst().members().map(Members::featureLevel).orElse(0);
  }

  public List<GroupSurvey> existingGroups() {
    return groups.stream().filter(GroupSurvey::exists).toList();
  }

  /** Returns the groups of the journal, and then those of the extensions. */
  public Stream<GroupSurvey> allGroups() {
    return Stream.concat(groups.stream(), extensions.stream());
  }

  /** Returns the names of the voters and learners of all groups. */
  public SortedSet<String> members() {
    var names = new TreeSet<String>();
    allGroups()
        .flatMap(it -> it.members().map(Members::all).stream())
        .forEach(members -> members.stream().map(NodeId::name).forEach(names::add));
    return names;
  }
}
