package dev.troupe.replication.store;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The protocol between coordinators and replicas, and the events of a replica. */
@API(status = API.Status.INTERNAL)
public final class Replica {

  /** The discovery key of a node's replicas. One actor receives for all its partitions. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("store-replica", Command.class);

  /** The epoch of a request that is not counted towards a quorum, and so is never outdated. */
  static final long UNCOUNTED = Long.MAX_VALUE;

  private Replica() {}

  /** A request to one partition on a node. */
  public sealed interface Command extends Wire {

    int partition();

    /** Returns the epoch of the replicas among which the sender counts its quorum. */
    default long epoch() {
      return UNCOUNTED;
    }
  }

  /**
   * Assigns a dot to a write, applies it, and returns the key's new state.
   *
   * @param written the session's previous write, which this one replaces
   * @param early whether the sender wants {@link Given} before the write is persisted
   */
  public record Update(
      long request,
      int partition,
      String key,
      Content content,
      VersionVector seen,
      ActorRef<Reply> replyTo,
      Optional<Dot> written,
      long epoch,
      boolean early)
      implements Command {}

  /** Merges a state from another replica or a hint. Idempotent and commutative. */
  public record Merge(
      long request,
      int partition,
      String key,
      Siblings<Content> state,
      ActorRef<Reply> replyTo,
      long epoch)
      implements Command {

    /** Creates a merge that counts towards no quorum, as for a hint. */
    public Merge(
        long request, int partition, String key, Siblings<Content> state, ActorRef<Reply> replyTo) {
      this(request, partition, key, state, replyTo, UNCOUNTED);
    }
  }

  /**
   * Reads a key.
   *
   * @param brief whether a digest may be returned in the place of a large value
   */
  public record Fetch(
      long request, int partition, String key, ActorRef<Reply> replyTo, boolean brief, long epoch)
      implements Command {}

  /** Requests the key with a dot that the sender may have lost in a crash. */
  public record FetchGiven(long request, int partition, Dot dot, ActorRef<Reply> replyTo)
      implements Command {}

  /** Requests one page of the keys after this one, in order. Sent by a replica that is copying. */
  public record FetchPage(
      long request, int partition, String key, ActorRef<Reply> replyTo, long epoch)
      implements Command {}

  /** Requests the hashes of the children of these nodes of the partition's Merkle tree. */
  public record FetchHashes(
      long request, int partition, List<String> paths, ActorRef<Reply> replyTo)
      implements Command {}

  /**
   * Merges {@code told}, and requests the keys below these nodes of the Merkle tree for which the
   * replica knows more than that. Sent by anti-entropy.
   */
  public record Settle(
      long request, int partition, List<String> paths, List<Stored> told, ActorRef<Reply> replyTo)
      implements Command {}

  /**
   * Requests a page of tombstones whose grace period is over. Only sent within one node.
   *
   * @param now in milliseconds of the node's monotonic clock
   * @param kept the grace period, in milliseconds
   */
  public record FetchTombstones(
      long request, int partition, long now, long kept, ActorRef<Reply> replyTo)
      implements Command {}

  /** Removes these tombstones, which all replicas have, unless their keys were written since. */
  public record Forget(
      long request, int partition, List<Stored> tombstones, ActorRef<Reply> replyTo)
      implements Command {}

  /**
   * Sets the replicas that remain to be copied from.
   *
   * @param anew whether to discard the stored data, which is from an earlier time as a replica
   */
  record Begin(int partition, List<NodeId> from, boolean anew) implements Command {}

  /** Deletes the partition, because this node is no longer one of its replicas. */
  record Leave(int partition) implements Command {}

  /** From a timer: repeats {@link FetchGiven} to the replicas that have not replied. */
  record PollGiven(int partition) implements Command {}

  /** Another replica's reply to {@link FetchGiven}. */
  record Recalled(int partition, Page page) implements Command {}

  /** Merges a page from another replica. Sent by this replica's own {@link Copier}. */
  record TakePage(int partition, Page page, ActorRef<Copied> replyTo) implements Command {

    /** Returns the last key of the page. */
    String key() {
      return page.keys().isEmpty() ? "" : page.keys().getLast().key();
    }
  }

  public sealed interface Reply extends Wire {
    /** Returns the id that the sender gave its request. */
    long request();

    NodeId by();
  }

  /** The write is persisted. */
  public record Updated(long request, NodeId by, Dot dot, Siblings<Content> state)
      implements Reply {}

  /**
   * The write has a dot and is being persisted, so the other replicas may write it in parallel.
   * {@link Updated} follows.
   */
  public record Given(long request, NodeId by, Dot dot, Siblings<Content> state) implements Reply {}

  /** The state is persisted, or was known before. */
  public record Merged(long request, NodeId by) implements Reply {}

  public record Fetched(long request, NodeId by, Siblings<Content> state) implements Reply {}

  /**
   * The reply to a brief read of a large value.
   *
   * @param name identifies the key's state exactly
   */
  public record Digest(long request, NodeId by, String name) implements Reply {}

  /**
   * The replica is new or has lost its disk. It cannot serve reads until it has copied the
   * partition.
   */
  public record Copying(long request, NodeId by) implements Reply {}

  /**
   * A page of keys.
   *
   * @param last whether no keys follow
   */
  public record Page(long request, NodeId by, List<Stored> keys, boolean last) implements Reply {}

  /**
   * The reply to {@link FetchHashes}.
   *
   * @param below sixteen hashes for each requested node
   */
  public record Hashes(long request, NodeId by, List<List<Long>> below) implements Reply {}

  /**
   * The reply to {@link Settle}, sent when the merged states are persisted.
   *
   * @param beyond the keys for which this replica knows more than the sender
   * @param paths how many of the requested nodes were handled; the others did not fit the message
   * @param learnt the number of keys that changed here
   */
  public record Settled(long request, NodeId by, List<Stored> beyond, int paths, int learnt)
      implements Reply {}

  /**
   * Nothing was done. The sender's epoch differs from this node's, or the replica is recovering a
   * lost dot.
   *
   * @param epoch the partition's epoch on this node
   */
  public record Outdated(long request, NodeId by, long epoch) implements Reply {}

  /** Nothing was done: this replica has not received the session's write that is to be replaced. */
  public record Unaware(long request, NodeId by) implements Reply {}

  /** Nothing was done, because the write breaks a limit or has a stale fencing token. */
  public record Rejected(long request, NodeId by, String why) implements Reply {}

  public sealed interface Event extends Wire {}

  /** The new state of a key. */
  public record Stored(String key, Siblings<Content> state) implements Event {

    /** Returns the approximate size in a message. */
    public int size() {
      int size = key.getBytes(StandardCharsets.UTF_8).length + Contexts.size(state.context());
      for (Content value : state.values()) {
        size += value.size();
      }
      return size;
    }
  }

  /**
   * This replica assigns dots under this name from now on. A journal that does not start with this
   * event is from an earlier version, which used the node's id.
   */
  public record Named(String name) implements Event {}

  /**
   * An empty replica copies from these nodes. One that has data stops copying from all others.
   *
   * @param epoch of the partition when this copy started; 0 in earlier versions
   */
  public record Began(List<NodeId> from, long epoch) implements Event {}

  /** The partition was deleted from this node. */
  public record Left() implements Event {}

  /** The tombstones of these keys were collected. */
  public record Forgotten(List<String> keys) implements Event {}

  /**
   * The progress of a grace period for tombstones.
   *
   * @param at the time of this event, in milliseconds of the node's monotonic clock
   * @param written covers the tombstones that may be collected when the grace period is over
   * @param waited how many milliseconds of it have passed; 0 in earlier versions
   */
  public record Aged(long at, VersionVector written, long waited) implements Event {}

  /**
   * The progress of copying from another replica: up to this key, or all of it. A replica serves
   * reads once it has copied from all the others.
   */
  public record Copied(NodeId from, String key, boolean all) implements Event {}
}
