package dev.troupe.clusterjournal.admin;

import dev.troupe.clusterjournal.protocol.Admin.LostDisk;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * How a group that has permanently lost its quorum continues.
 *
 * @param source the survivor with the most up-to-date log
 * @param survivors the voters afterwards
 * @param lost the other voters
 */
@API(status = API.Status.INTERNAL)
public record ForcedGroup(
    GroupSurvey group, Status source, List<NodeId> survivors, List<NodeId> lost) {
  /** The group of two-phase commit. */
  private static final String DECISIONS = "transactions";

  private static final String PARTIAL_COMMITS =
      " The last transactions of two-phase commit may be committed on only some of their nodes, and a retry does not repair that. Audit them, and the prepared branches in your own databases.";

  /**
   * Returns the groups that must be forced.
   *
   * @param lostNodes the nodes whose disks the operator declares lost
   * @throws RejectedException if that is unnecessary, impossible, or contradicted by the survey
   */
  public static List<ForcedGroup> all(Survey survey, List<String> lostNodes) {
    var leaderless = survey.existingGroups().stream().filter(it -> it.leader().isEmpty()).toList();
    if (leaderless.isEmpty()) {
      throw new RejectedException(
          survey.existingGroups().isEmpty()
              ? "no reachable node has any of the journal's data: start one that does, or restore a backup with restore-to"
              : "every group has a quorum, so nothing must be forced: replace the lost nodes instead");
    }
    var fenced = survey.layout().lostDisks().orElse(List.of()); // by an interrupted earlier run
    for (String node : lostNodes) {
      if (!survey.members().contains(node)
          && fenced.stream().noneMatch(it -> it.node().equals(node))) {
        throw new RejectedException(
            "'%s' holds no replica: check the name. The journal is on %s"
                .formatted(node, survey.members()));
      }
    }
    return leaderless.stream().map(group -> of(survey, group, lostNodes)).toList();
  }

  private static ForcedGroup of(Survey survey, GroupSurvey group, List<String> lostNodes) {
    Status source =
        group.replies().values().stream()
            .filter(it -> group.hasLog(it.node()) && !wasRemoved(survey, group, it))
            .max(GroupSurvey.BY_LOG.thenComparing(it -> group.hasVote(it.node())))
            .orElseThrow(
                () ->
                    new RejectedException(
                        "no reachable node has a replica of %s, whose voters were %s: start one of them on its disk, or restore a backup with restore-to"
                            .formatted(group.name(), group.voterNames())));
    Members members = source.members();
    var voters = members.all().stream().filter(members::isVoter).toList();
    var survivors = voters.stream().filter(group::hasVote).toList();
    if (isMajority(survivors, members.voters())
        && (!members.isJoint() || isMajority(survivors, members.outgoing()))) {
      throw new UnavailableException(
          "%s of %s are a quorum, so it must not be forced: wait for its election, and check the network between them"
              .formatted(survivors, group.name()));
    }
    for (NodeId node : voters) {
      // A disk that has lost data may still have the best log of some groups.
      boolean isIncomplete =
          survey.allGroups().anyMatch(it -> it.hasLog(node) && !it.hasVote(node));
      if (!isIncomplete && survivors.contains(node) == lostNodes.contains(node.name())) {
        throw new RejectedException(
            (survivors.contains(node)
                    ? "%s is running and has its replica of %s: do not name it as lost"
                    : "%s is a voter of %s that is unreachable or has an empty disk: start it on its disk, or name it as lost")
                .formatted(node, group.name()));
      }
    }
    for (Status other : group.replies().values()) {
      if (members.featureLevel() < FeatureLevel.LEVEL_2
          && !survey.nodes().containsKey(other.node().name())) {
        throw new RejectedException(
            "%s may run an older version of Troupe, which cannot follow a forced new cluster: upgrade it, and try again"
                .formatted(other.node()));
      }
      if (GroupSurvey.BY_LOG.compare(other, source) > 0) {
        throw new RejectedException(
            "%s has a newer log of %s than any voter, but no vote, so it could not follow them: stop it, and empty its folders"
                .formatted(other.node(), group.name()));
      }
    }
    var kept =
        voters.stream().filter(it -> survivors.contains(it) || it.equals(source.node())).toList();
    var lost = voters.stream().filter(it -> !kept.contains(it)).toList();
    return new ForcedGroup(group, source, kept, lost);
  }

  /** A removed member is not notified, and keeps an outdated log in which it is a voter. */
  private static boolean wasRemoved(Survey survey, GroupSurvey group, Status member) {
    return survey.layout().groups().stream()
        .filter(it -> it.group() == group.number() && it.index() > member.last())
        .anyMatch(it -> !it.voters().contains(member.node().name()));
  }

  private static boolean isMajority(List<NodeId> some, List<NodeId> voters) {
    return 2 * some.stream().filter(voters::contains).count() > voters.size();
  }

  /** Returns the disks that must never take part in the group again. */
  public List<LostDisk> lostDisks() {
    var identities = source.members().identities();
    return lost.stream()
        .map(it -> new LostDisk(group.number(), it.name(), identities.getOrDefault(it, 0L)))
        .toList();
  }

  /** Says which acknowledged writes the source may lack. */
  public String mayBeLost(Survey survey) {
    return lostWrites(survey) + (hasDecisions(survey) ? PARTIAL_COMMITS : "");
  }

  /** With its own voters, the group of two-phase commit has its log in the journal. */
  private boolean hasDecisions(Survey survey) {
    return group.isExtension()
        ? group.name().equals(DECISIONS)
        : survey.nodes().values().stream()
            .flatMap(it -> it.parts().orElse(List.of()).stream())
            .anyMatch(it -> it.name().equals("the Raft group " + DECISIONS));
  }

  private String lostWrites(Survey survey) {
    if (group.isExtension()) {
      return "Changes that %s acknowledged after log index %d are lost. Below feature level 3, this group's fencing tokens may be issued again, so stop their holders and reset the tokens that other systems have stored."
          .formatted(lost, source.last());
    }
    String contact =
        Stream.ofNullable(survey.nodes().get(source.node().name()))
            .flatMap(info -> info.replica(group.number()).stream())
            .map(NodeInfo.Replica::lastContact)
            .filter(millis -> millis > 0)
            .map(millis -> "It last had a leader at " + Instant.ofEpochMilli(millis))
            .findFirst()
            .orElse(
                "It has had no leader since it started, so check its logs for how long it was down");
    String upgrade =
        source.members().featureLevel() < FeatureLevel.LEVEL_2
            ? " The group is raised to feature level 2, which rules out a rollback to an older version."
            : "";
    return "Writes that %s acknowledged but %s had not received are lost: any after log index %d. %s. It may have lagged even then.%s"
        .formatted(lost, source.node(), source.last(), contact, upgrade);
  }
}
