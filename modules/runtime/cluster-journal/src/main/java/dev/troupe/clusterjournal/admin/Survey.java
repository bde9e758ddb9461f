package dev.troupe.clusterjournal.admin;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * What the reachable nodes have reported at about the same time.
 *
 * @param nodes the nodes that have replied, by name
 * @param groups all groups of the settings and of the layout, by number
 */
@API(status = API.Status.INTERNAL)
public record Survey(Layout layout, SortedMap<String, NodeInfo> nodes, List<GroupSurvey> groups) {

  public List<GroupSurvey> existingGroups() {
    return groups.stream().filter(GroupSurvey::exists).toList();
  }

  /** Returns the names of the voters and learners of all groups. */
  public SortedSet<String> members() {
    var names = new TreeSet<String>();
    groups.stream()
        .flatMap(it -> it.members().map(Members::all).stream())
        .forEach(members -> members.stream().map(NodeId::name).forEach(names::add));
    return names;
  }
}
