package dev.troupe.clusterjournal;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The state of the cluster journal, as far as one node can reach the others. The tolerated failures
 * and the problems also cover the replicated store, and Raft groups with their own voters.
 *
 * <p><b>Unreadable data.</b> The status names a node that cannot read the state of a state machine
 * or participant, a watched key, a job or a saga. A job is reported only while no other worker
 * takes it, and a participant's state only when an action needs it, which can be long after the
 * deploy. The report disappears within 20 s after the cause is fixed, and never affects readiness.
 * It is a problem, unless another node has started after that one and within the last ten minutes:
 * a deploy may then be about to replace the node, so it is only a notice. An old node that crashes
 * during a deploy becomes the one that started last, so deploy to it next.
 *
 * <p><b>The store, and groups with their own voters.</b> A replica that is unreachable or still
 * copying is a problem, and so are hints that have waited for a minute without progress. A store
 * with one or two replicas makes the tolerated failures 0. A replica that runs without the store or
 * the group lowers the tolerated failures, but is only a notice until no node has started for ten
 * minutes.
 *
 * @param journalId the journal's identity; 0 if it has none yet
 * @param toleratedFailures how many more nodes can fail, in the worst case, before some writes do;
 *     -1 if a group has no leader, or the store has no quorum
 * @param groups the groups that have been bootstrapped: the journal's, and then those of the
 *     extensions that it moves
 * @param nodes the members of all groups, and the other nodes that have replied
 * @param resizing the resizing or replacement that is in progress
 * @param lastBackup the newest scheduled backup on a reachable node
 * @param problems what is degraded, each with its remedy; empty if the journal is healthy
 */
@API(status = API.Status.STABLE)
public record JournalStatus(
    long journalId,
    int toleratedFailures,
    List<Group> groups,
    List<Node> nodes,
    Optional<String> resizing,
    Optional<ScheduledBackup> lastBackup,
    List<String> problems) {

  /**
   * A Raft group. Without a leader, its values come from the most up-to-date log that is reachable.
   *
   * @param commit the commit index
   * @param toleratedFailures how many more of its voters can fail; -1 if it has no leader
   */
  public record Group(
      String name,
      Optional<String> leader,
      long term,
      long commit,
      int toleratedFailures,
      List<Replica> voters,
      List<Replica> learners) {}

  /**
   * A member of a group.
   *
   * @param lag the number of log entries that it lacks; -1 if that is not known
   * @param bytes the size of its table files and of the data that is not flushed to them yet; 0 if
   *     its node is unreachable, or the group is an extension's
   */
  public record Replica(String node, State state, long lag, long bytes) {}

  /** The state of a replica. Only a voter that is {@link #UP} adds to the tolerated failures. */
  public enum State {
    UP,

    /** It is far behind, and replays the leader's log from disk or copies the group's files. */
    CATCHING_UP,

    /** A voter whose disk is empty or was replaced. A leader re-admits it once it has caught up. */
    NO_VOTE,

    UNREACHABLE
  }

  /**
   * A node. Both sizes are 0 if it is unreachable, or runs no member of any group.
   *
   * @param usedBytes the size of its table files and Raft logs
   * @param freeBytes the free space on their disk
   */
  public record Node(String name, boolean reachable, long usedBytes, long freeBytes) {}

  /**
   * @param file the path on that node
   * @param startedAt an ISO 8601 instant
   */
  public record ScheduledBackup(String node, String file, String startedAt, long bytes) {}
}
