package dev.troupe.clusterjournal.admin;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Plan;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.core.node.NodeId;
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

  /** A group, and the voters that it is to have. */
  public record Target(GroupSurvey group, List<String> voters) {}

  /** Returns what a plan means for each group. The extensions get the voters of group 0. */
  public List<Target> targets(Plan plan) {
    var own = plan.groups().stream().map(it -> new Target(group(it.group()), it.voters()));
    List<String> first = plan.groups().getFirst().voters();
    var others = extensions.stream().filter(GroupSurvey::exists).map(it -> new Target(it, first));
    return Stream.concat(own, others).toList();
  }

  private GroupSurvey group(int number) {
    return number < groups.size() ? groups.get(number) : GroupSurvey.ofJournal(number, layout);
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
