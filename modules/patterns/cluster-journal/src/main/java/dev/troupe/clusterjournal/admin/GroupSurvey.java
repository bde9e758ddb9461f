package dev.troupe.clusterjournal.admin;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * What the reachable members of one group have reported.
 *
 * @param number {@link #EXTENSION} unless it is a group of the journal
 * @param recorded the voters that the journal's layout has for it; empty if it does not know the
 *     group
 */
@API(status = API.Status.INTERNAL)
public record GroupSurvey(
    int number, String name, SortedMap<NodeId, Status> replies, Optional<List<String>> recorded) {

  private static final int EXTENSION = -1;

  /** Raft's order of logs: the last is the most up to date. */
  static final Comparator<Status> BY_LOG =
      Comparator.comparingLong(Status::lastTerm).thenComparingLong(Status::last);

  static GroupSurvey ofJournal(int number, Layout layout) {
    String name = ClusterJournalSettings.group(number);
    return new GroupSurvey(number, name, new TreeMap<>(), layout.voters(number));
  }

  static GroupSurvey ofExtension(String name, Layout layout) {
    var recorded = Optional.of(List.<String>of()).filter(any -> layout.hasExtension(name));
    return new GroupSurvey(EXTENSION, name, new TreeMap<>(), recorded);
  }

  public boolean isExtension() {
    return number == EXTENSION;
  }

  /** Returns whether the group has been bootstrapped. */
  public boolean exists() {
    return recorded.isPresent() || newest().isPresent();
  }

  public Optional<Status> leader() {
    return replies.values().stream()
        .filter(it -> it.role() == Role.LEADER)
        .max(Comparator.comparingLong(Status::term));
  }

  /** Returns the leader, or else the member with the most up-to-date log. */
  public Optional<Status> newest() {
    return leader().or(() -> replies.values().stream().filter(it -> it.last() > 0).max(BY_LOG));
  }

  /** Returns the members, as far as anyone knows them. */
  public Optional<Members> members() {
    return newest()
        .map(Status::members)
        .or(
            () ->
                recorded
                    .filter(names -> !names.isEmpty())
                    .map(names -> Members.of(names.stream().map(NodeId::new).toList())));
  }

  boolean hasMajorityIn(List<String> nodes) {
    return voterNames().stream().filter(nodes::contains).count() > voterNames().size() / 2;
  }

  boolean mayHaveDisk(NodeId node, long identity) {
    Status own = replies.get(node);
    return own == null
        || hasVote(node) && own.members().identities().getOrDefault(node, 0L) == identity;
  }

  boolean canMoveTo(List<String> voters) {
    return leader().isPresent() && voters.stream().map(NodeId::new).allMatch(replies::containsKey);
  }

  public List<String> voterNames() {
    return members().map(Members::voters).orElse(List.of()).stream().map(NodeId::name).toList();
  }

  /** Returns whether this node has replied, and has a log that its vote counts for. */
  public boolean hasVote(NodeId node) {
    return hasLog(node)
        && replies.get(node).missing().stream().noneMatch(it -> it.node().equals(node));
  }

  /** Returns whether this node has replied, and has a voter's log, which may be incomplete. */
  public boolean hasLog(NodeId node) {
    Status own = replies.get(node);
    return own != null && own.last() > 0 && own.members().isVoter(node);
  }
}
