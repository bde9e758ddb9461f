package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.apiguardian.api.API;

/**
 * A message between members. The protocol tolerates loss, duplication, delay and reordering.
 *
 * @param group guards against a message that reaches a member of another group
 * @param term the sender's term when it created the message
 * @param identity the identity of the sender's journal, see {@link Members#identities}
 * @param level the highest {@link FeatureLevel} that the sender supports. Builds that predate
 *     feature levels neither send nor read this field
 * @param context added when the message is sent. Builds before feature level 3 neither send nor
 *     read it
 */
@API(status = API.Status.INTERNAL)
public record Letter(
    String group,
    NodeId from,
    long term,
    Message message,
    long identity,
    int level,
    Context context)
    implements ReplicatedLog.Command, Wire {

  public Letter {
    context = context == null ? Context.NONE : context;
  }

  /** Creates a message without a context. */
  public Letter(String group, NodeId from, long term, Message message, long identity, int level) {
    this(group, from, term, message, identity, level, Context.NONE);
  }

  /**
   * What the sender knows about the group's disks.
   *
   * @param history see {@code Provenance}; 0 if it is not known yet
   * @param marks the sender's own mark and, in messages that are not frequent, those of others
   * @param needed in a heartbeat, the first index that each member may lack
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  public record Context(
      long history, SortedMap<NodeId, DiskMark> marks, SortedMap<NodeId, Long> needed) {
    static final Context NONE =
        new Context(0, Collections.emptySortedMap(), Collections.emptySortedMap());
  }

  public Letter with(Context added) {
    return new Letter(group, from, term, message, identity, level, added);
  }

  /** Creates a message from a journal that predates identities. */
  public Letter(String group, NodeId from, long term, Message message) {
    this(group, from, term, message, 0, FeatureLevel.INITIAL);
  }

  @Override
  public Object content() {
    return message;
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = AskFounder.class, name = "ask-founder"),
    @JsonSubTypes.Type(value = Founder.class, name = "founder"),
    @JsonSubTypes.Type(value = PreVote.class, name = "pre-vote"),
    @JsonSubTypes.Type(value = PreVoteAnswer.class, name = "pre-vote-answer"),
    @JsonSubTypes.Type(value = RequestVote.class, name = "request-vote"),
    @JsonSubTypes.Type(value = Vote.class, name = "vote"),
    @JsonSubTypes.Type(value = Append.class, name = "append"),
    @JsonSubTypes.Type(value = AppendAnswer.class, name = "append-answer"),
    @JsonSubTypes.Type(value = Chunk.class, name = "chunk"),
    @JsonSubTypes.Type(value = ChunkAnswer.class, name = "chunk-answer"),
    @JsonSubTypes.Type(value = EntriesLost.class, name = "entries-lost"),
    @JsonSubTypes.Type(value = CheckDisk.class, name = "check-disk"),
    @JsonSubTypes.Type(value = AskLimits.class, name = "ask-limits"),
    @JsonSubTypes.Type(value = Limits.class, name = "limits"),
    @JsonSubTypes.Type(value = Awaiting.class, name = "awaiting"),
    @JsonSubTypes.Type(value = TimeoutNow.class, name = "timeout-now"),
    @JsonSubTypes.Type(value = AskReadIndex.class, name = "ask-read-index"),
    @JsonSubTypes.Type(value = ReadIndex.class, name = "read-index")
  })
  public sealed interface Message {}

  /**
   * Asks, during bootstrap, whether the recipient's log is blank too.
   *
   * @param founders the initial voters and rules in the sender's settings
   */
  public record AskFounder(Members founders) implements Message {}

  /**
   * @param asker the identity of the journal that asked
   * @param blank whether the sender has no entry and no snapshot
   * @param known the initial voters in the sender's settings, or the configuration in its log
   */
  public record Founder(long asker, boolean blank, Members known) implements Message {}

  /**
   * Asks whether the recipient would vote for the sender. It changes no state (thesis §9.6).
   *
   * @param next the term of the planned election; the envelope has the sender's current term
   */
  public record PreVote(long next, long lastIndex, long lastTerm) implements Message {}

  /**
   * @param next the term of the planned election
   */
  public record PreVoteAnswer(long next, boolean granted) implements Message {}

  /**
   * @param transfer whether the leader requested this election, so that voters ignore its lease
   *     (thesis §4.2.3)
   */
  public record RequestVote(long lastIndex, long lastTerm, boolean transfer) implements Message {}

  /**
   * @param clock the voter's, for {@code TokenFloor}; 0 if it lifts no tokens
   */
  public record Vote(boolean granted, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long clock)
      implements Message {

    public Vote(boolean granted) {
      this(granted, 0);
    }
  }

  /**
   * AppendEntries. Without entries it is a heartbeat.
   *
   * @param previous the index of the preceding entry, which the follower must have
   * @param commit the leader's commit index
   * @param sentAt a unique reading of the leader's clock, which the follower echoes
   * @param heard echoes the follower's latest {@link AppendAnswer#answeredAt} if the leader holds
   *     its lease and knows its commit index; otherwise {@link #NEVER}
   * @param moment 0. Builds that predate feature levels send the group time here
   */
  public record Append(
      long previous,
      long previousTerm,
      @Entries List<Entry> entries,
      long commit,
      long sentAt,
      long heard,
      long moment)
      implements Message {
    public static final long NEVER = Long.MIN_VALUE;

    /** Creates a message that announces no group time. */
    public Append(
        long previous,
        long previousTerm,
        List<Entry> entries,
        long commit,
        long sentAt,
        long heard) {
      this(previous, previousTerm, entries, commit, sentAt, heard, 0);
    }
  }

  /**
   * @param accepted whether the follower has the preceding entry
   * @param match if accepted, the index up to which the follower's <em>disk</em> matches the leader
   * @param previous echoed from the request
   * @param hint if rejected, the first index at which the logs may differ
   * @param sentAt echoed from the request
   * @param answeredAt a reading of the follower's clock
   */
  public record AppendAnswer(
      boolean accepted, long match, long previous, long hint, long sentAt, long answeredAt)
      implements Message {}

  /**
   * A chunk of a snapshot.
   *
   * @param index the snapshot's last index; the next two fields also describe the snapshot
   * @param total the size of the whole image in bytes
   * @param offset the position of this chunk in the image
   */
  public record Chunk(
      long index,
      long indexTerm,
      Members members,
      long total,
      long offset,
      Bytes piece,
      long sentAt)
      implements Message {}

  /**
   * @param index the snapshot's last index
   * @param received the length of the prefix that the follower has
   */
  public record ChunkAnswer(long index, long received, long sentAt) implements Message {}

  /**
   * Tells a follower that its journal has lost entries which it acknowledged. It may have lost
   * votes too, so it must take a new identity. Sent only to members that support feature level 1.
   *
   * @param identity of the affected journal, so that a duplicate has no effect
   */
  public record EntriesLost(long identity) implements Message {}

  /** Carries a mark that the recipient's disk may lack. Sent only to members that send marks. */
  public record CheckDisk() implements Message {}

  /** Requests a voter's {@link Limits}. Sent only to members that support feature level 3. */
  public record AskLimits() implements Message {}

  /** The limits in the sender's settings. */
  public record Limits(SortedMap<String, Long> limits) implements Message {}

  /**
   * Replaces the sender's {@link AwaitedTopics}. Sent only to leaders that support feature level 4.
   */
  public record Awaiting(List<String> topics) implements Message {}

  /** Tells the recipient to start an election at once (thesis §3.10). */
  public record TimeoutNow() implements Message {}

  /**
   * Requests the index that a follower must have applied before it serves a read (thesis §6.4).
   *
   * @param lease whether the leader may rely on its lease
   */
  public record AskReadIndex(long id, boolean lease) implements Message {}

  /**
   * @param index {@link #NONE} if the sender cannot confirm that it is the leader
   */
  public record ReadIndex(long id, long index) implements Message {
    public static final long NONE = -1;
  }
}
