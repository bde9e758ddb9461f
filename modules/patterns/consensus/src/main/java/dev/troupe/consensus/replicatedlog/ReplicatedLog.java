package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.quorum.QuorumHealth;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * The client protocol of a replicated log. Members exchange {@link Letter}s among themselves.
 *
 * <p>Each node starts its member with {@code Replicator.create}, and a {@code Forwarder} that
 * routes requests to the leader. Watch the member: if its disk fails it stops, and the node must
 * stop too.
 *
 * <p>To write, send {@code Propose} with a session, a request id and the command. With {@code
 * NO_SESSION}, a retry is applied again. For exactly-once application, send {@code OpenSession}
 * first, number the session's commands 1, 2, 3 and so on, and reuse the number in each retry. A
 * write is applied, is not applied, or has an unknown outcome and may still be applied later.
 */
public final class ReplicatedLog {

  private ReplicatedLog() {}

  /**
   * Returns the key under which members and clients discover the members of a group.
   *
   * @param group 1 to 64 letters, digits or {@code -}
   * @throws IllegalArgumentException if the name is invalid
   */
  public static ProtocolKey<Command> key(String group) {
    if (!isName(group)) {
      throw new IllegalArgumentException(
          "'" + group + "' is not a valid group name: use 1 to 64 letters, digits or '-'");
    }
    return new ProtocolKey<>("replicated-log-" + group, Command.class);
  }

  /** Returns whether this is a valid group name. */
  public static boolean isName(String group) {
    return group.matches("[A-Za-z0-9-]{1,64}");
  }

  public sealed interface Command permits Request, Subscribe, Letter, Internal {}

  // Requests

  /** A request to a member. The client chooses the id, and the reply carries it. */
  public sealed interface Request extends Command, Wire {
    long id();

    ActorRef<Reply> replyTo();
  }

  /** Opens a session. A retry opens another one, which is harmless. */
  public record OpenSession(long id, ActorRef<Reply> replyTo) implements Request {}

  /**
   * Proposes a command, to be applied once.
   *
   * @param session the id from {@link SessionOpened}, or {@link #NO_SESSION}, with which a retry is
   *     applied again
   * @param id 1, 2, 3 and so on for each new command of the session. A retry must have the same id
   *     and bytes. Another command with a used id is {@link Refused}
   */
  public record Propose(long session, long id, Bytes command, ActorRef<Reply> replyTo)
      implements Request {
    public static final long NO_SESSION = 0;
  }

  public record Read(long id, ReadPolicy policy, Bytes query, ActorRef<Reply> replyTo)
      implements Request {}

  /**
   * Replaces the group's voters and learners. A new voter must be a learner first.
   *
   * @param basedOn the configuration on which the caller based these lists. If the group has
   *     another one now, the change is rejected, because it would undo a concurrent change. Empty
   *     for an unconditional change
   */
  public record ChangeMembers(
      long id,
      List<NodeId> voters,
      List<NodeId> learners,
      Optional<Members> basedOn,
      ActorRef<Reply> replyTo)
      implements Request {

    /** Creates an unconditional change. */
    public ChangeMembers(
        long id, List<NodeId> voters, List<NodeId> learners, ActorRef<Reply> replyTo) {
      this(id, voters, learners, Optional.empty(), replyTo);
    }
  }

  /**
   * Replaces the group's rules, for all members at the same log index. While the quorum rule
   * changes, the old and the new quorum must both agree.
   */
  public record ChangeRules(long id, Rules rules, ActorRef<Reply> replyTo) implements Request {}

  /**
   * Forces a new cluster on the receiving member, after a quorum of voters is permanently lost.
   * Entries that only the lost voters had are lost. Send it to the survivor with the most
   * up-to-date log: the highest {@link Status#lastTerm}, and among those the highest {@link
   * Status#last}.
   *
   * @param gone the voters whose disks will never return. If one does, there are two groups
   */
  public record FoundAnew(long id, List<NodeId> gone, ActorRef<Reply> replyTo) implements Request {}

  /**
   * As {@link FoundAnew}, and appends a command together with the survivors' configuration. The
   * forced group therefore applies that command before any new one, whatever happens to the sender.
   *
   * @param featureLevel the level that the command needs. The group is raised to it, regardless of
   *     {@code max-feature-level}, so every survivor's build must support it
   * @param tokenFloor unless it is 0, the command is ignored, and tokens that are below this number
   *     continue from it. No lost token may be higher. Needs feature level 4
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public record ForceNewCluster(
      long id,
      List<NodeId> gone,
      Bytes command,
      int featureLevel,
      long tokenFloor,
      ActorRef<Reply> replyTo)
      implements Request {}

  /** Asks the leader to transfer its leadership to a voter. */
  public record TransferLeadership(long id, NodeId to, ActorRef<Reply> replyTo)
      implements Request {}

  public record GetStatus(long id, ActorRef<Reply> replyTo) implements Request {}

  // Replies

  public sealed interface Reply extends Wire {
    /** Returns the id of the request. */
    long id();
  }

  /** The session is committed. Its id is the index of its entry. */
  public record SessionOpened(long id, long session) implements Reply {}

  /**
   * The command is committed and applied. A retry gets the same reply.
   *
   * @param index the log index at which it was first applied
   */
  public record Applied(long id, long index, Bytes result) implements Reply {}

  /**
   * The result of a read.
   *
   * @param index the last log index that the result reflects
   */
  public record Value(long id, long index, Bytes result) implements Reply {}

  /** A change of the members or the rules is complete. */
  public record MembersChanged(long id, long index, Members members) implements Reply {}

  /** The target of a leadership transfer is now the leader. */
  public record Transferred(long id, NodeId leader) implements Reply {}

  /** The request was not applied. Send it to the leader, if one is named. */
  public record NotLeader(long id, Optional<NodeId> leader) implements Reply {}

  /** The request was not applied, because too many are waiting for a quorum. Retry later. */
  public record Overloaded(long id, long waitingEntries, long waitingBytes) implements Reply {}

  /**
   * The session or its cached reply has expired. This request was not applied, but an earlier
   * attempt may have been. Open a new session.
   */
  public record SessionExpired(long id, long session) implements Reply {}

  /**
   * The outcome is unknown: the request may have been applied, or may be applied later. For
   * example, the leader stepped down or timed out after it appended the entry. In a session, retry
   * with the same id.
   */
  public record Unknown(long id, String why) implements Reply {

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }

  /**
   * The request was rejected and not applied.
   *
   * @param lasting whether a retry of the same request would be rejected too
   * @param conflict whether the reason is that another command of the session has this id
   */
  public record Refused(long id, String why, boolean lasting, boolean conflict) implements Reply {

    /** Creates a rejection that is not a conflict of ids. */
    public Refused(long id, String why, boolean lasting) {
      this(id, why, lasting, false);
    }

    /** Creates a temporary rejection: a retry may succeed. */
    public Refused(long id, String why) {
      this(id, why, false);
    }

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }

  public enum Role {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
  }

  /**
   * A follower's progress, as the leader sees it.
   *
   * @param match the last index known to be on the follower's disk
   * @param lag the number of entries that it lacks
   * @param by the replication mode: {@code probe}, {@code replicate}, {@code snapshot}, or {@code
   *     disk} if it lacks entries that are no longer in memory
   * @param roundTrip the smoothed round-trip time, including the follower's disk write; empty if it
   *     has responded to no message sent within {@code min-election-timeout}
   */
  public record Follower(
      NodeId node, long match, long lag, String by, Optional<Duration> roundTrip) {}

  /**
   * A node that the bootstrap is waiting for, whose vote does not count, or whose build is too old.
   *
   * @param why the reason, and the remedy if one is needed
   */
  public record Missing(NodeId node, String why) {

    @API(status = API.Status.INTERNAL)
    public static Missing otherJournal(NodeId node) {
      return new Missing(
          node,
          "came back without the journal that the group knows, and has no vote until the leader re-admits it");
    }

    @API(status = API.Status.INTERNAL)
    public static Missing outdated(NodeId node, int level) {
      return new Missing(
          node,
          "does not support the group's feature level %d: upgrade it, and check its max-feature-level"
              .formatted(level));
    }
  }

  /**
   * A member's view of its group.
   *
   * @param lease the remaining time of this member's leader lease; zero if it has none
   * @param commit the commit index
   * @param last the last index of the log
   * @param stored the last index on this member's disk
   * @param snapshot the last index of the newest durable snapshot
   * @param followers empty unless this member is the leader
   * @param health the health of the commit quorum; empty unless this member is the leader
   * @param lastTerm the term of the last entry
   * @param missing the nodes that a blank member is waiting for, and the members that do not count.
   *     A follower lists itself while it has no vote
   */
  public record Status(
      long id,
      NodeId node,
      Role role,
      long term,
      Optional<NodeId> leader,
      Duration lease,
      long commit,
      long last,
      long stored,
      long snapshot,
      Members members,
      List<Follower> followers,
      Optional<QuorumHealth> health,
      long lastTerm,
      List<Missing> missing)
      implements Reply {

    /** Creates a status without missing nodes. */
    public Status(
        long id,
        NodeId node,
        Role role,
        long term,
        Optional<NodeId> leader,
        Duration lease,
        long commit,
        long last,
        long stored,
        long snapshot,
        Members members,
        List<Follower> followers,
        Optional<QuorumHealth> health) {
      this(
          id, node, role, term, leader, lease, commit, last, stored, snapshot, members, followers,
          health, 0, List.of());
    }
  }

  // Local subscriptions

  /**
   * Subscribes to this node's view of the leadership. The subscriber receives the current view and
   * every change. When the member stops or restarts, for example because its disk failed, the
   * subscription ends with a {@link Following} that names no leader.
   */
  public record Subscribe(ActorRef<Leadership> subscriber) implements Command {}

  /** This node's view of the leadership. */
  public sealed interface Leadership {
    long term();
  }

  /**
   * This node is the leader. Subscribers receive this again each time the lease is renewed.
   *
   * @param validUntil the time, in nanoseconds on this node's monotonic clock, until which no other
   *     node can be the leader. An earlier time than before revokes the lease, for a leadership
   *     transfer
   */
  public record Leading(long term, long validUntil) implements Leadership {}

  /** This node is not the leader. It names the leader if it knows one. */
  public record Following(long term, Optional<NodeId> leader) implements Leadership {}
}
