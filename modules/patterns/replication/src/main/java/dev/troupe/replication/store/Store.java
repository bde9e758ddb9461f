package dev.troupe.replication.store;

import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.replication.partition.Directory;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The client protocol of the store. Any node accepts any request and coordinates it. */
public final class Store {

  /** The discovery key of a node's coordinator. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("store", Command.class);

  private Store() {}

  public sealed interface Command {}

  /** A basic read or write. */
  public sealed interface Request extends Command, Wire {
    String key();

    Level level();
  }

  /** Reads a key. The reply has all its siblings, and the context to pass with the next write. */
  public record Get(String key, Level level, ActorRef<GetReply> replyTo) implements Request {

    public Get {
      allThere(key, level, replyTo);
    }
  }

  /**
   * Writes a key. The value replaces the versions that the context covers; all others remain as
   * siblings.
   *
   * @param context from the read of this key that the write is based on, or empty. The context of
   *     another key would hide versions that the writer never saw
   */
  public record Put(
      String key, Bytes value, VersionVector context, Level level, ActorRef<PutReply> replyTo)
      implements Request {

    public Put {
      allThere(key, value, context, level, replyTo);
    }
  }

  /** Deletes a key by writing a tombstone. Otherwise the same as {@link Put}. */
  public record Delete(String key, VersionVector context, Level level, ActorRef<PutReply> replyTo)
      implements Request {

    public Delete {
      allThere(key, context, level, replyTo);
    }
  }

  /**
   * Reads a key for a session. The result includes what the session has seen, or what replaced it.
   * This may take more replicas than the level needs. If all replicas have replied, their merged
   * state is returned in any case.
   *
   * @param seen the contexts of the session's reads and the dots of its writes
   */
  public record GetAfter(String key, VersionVector seen, Level level, ActorRef<GetReply> replyTo)
      implements Command, Wire {

    public GetAfter {
      allThere(key, seen, level, replyTo);
    }
  }

  /**
   * Writes a key for a session that has written it before and not read it since. The write goes
   * first to a replica that has the earlier one, so it is not acknowledged while all such replicas
   * are unavailable.
   *
   * @param value empty to delete the key
   * @param context as for {@link Put}
   * @param written the dot of the earlier write, which is replaced too
   */
  public record PutAfter(
      String key,
      Optional<Bytes> value,
      VersionVector context,
      Dot written,
      Level level,
      ActorRef<PutReply> replyTo)
      implements Command, Wire {

    public PutAfter {
      allThere(key, value, context, written, level, replyTo);
    }
  }

  /**
   * Writes a key with a fencing token, such as a lock's. From then on the key rejects every write
   * with a lower token or none, however late it arrives. All writers of the key must use tokens.
   *
   * @param value empty to delete the key
   * @param context as for {@link Put}
   * @param level {@code QUORUM} or {@code ALL}
   * @param token at least 1, and higher for each new lock holder
   */
  public record PutFenced(
      String key,
      Optional<Bytes> value,
      VersionVector context,
      Level level,
      long token,
      ActorRef<FencedReply> replyTo)
      implements Command, Wire {

    public PutFenced {
      allThere(key, value, context, level, replyTo);
    }
  }

  /** A null fails in the caller, not in the store's actor. */
  private static void allThere(Object... parts) {
    for (Object part : parts) {
      Objects.requireNonNull(part, "No field of a store request may be null.");
    }
  }

  // From this node's failure detector. It affects whom to try first, never who counts.

  public record Away(NodeId node) implements Command {}

  public record Back(NodeId node) implements Command {}

  /**
   * A local read, which is dropped if its caller has stopped waiting while it was in the mailbox.
   *
   * @param deadline in nanoseconds of the node's monotonic clock
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  @SuppressWarnings("InvalidBlockTag") // Javadoc allows that tag on a type.
  public record GetBefore(long deadline, Get get) implements Command {}

  /** From the coordinator's timer: some requests are due. */
  record Wakeup() implements Command {
    static final String TIMER = "wakeup";
  }

  /** Requests the status of this node's replicas. */
  public record GetHome(ActorRef<Home> replyTo) implements Command {}

  /**
   * Requests the replicas of all partitions, from the coordinator on the same node.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public record GetDirectory(ActorRef<Directory> replyTo) implements Command {}

  /** A replica on this node still has to copy from these nodes. With none, it serves reads. */
  record CopiesFrom(int partition, Set<NodeId> homes) implements Command {}

  /** The configured ring is compatible with the data on disk. */
  record Fits(RingKeeper.Known known) implements Command {}

  /** Retries a request that a replica rejected as outdated. */
  record Retry(long request, NodeId refusedBy) implements Command {}

  /** The hint for this replica is persisted. */
  record Hinted(long request, NodeId home) implements Command {}

  /** A stand-in has persisted the write. */
  record StandsIn(long request, NodeId keeper) implements Command {}

  /** A replica has replied. */
  record Heard(Replica.Reply reply) implements Command {}

  // Replies

  public sealed interface FencedReply extends Wire {}

  /**
   * Nothing was written, because the key has a higher fencing token.
   *
   * @param highest that token
   */
  public record StaleToken(String key, long highest) implements FencedReply {}

  /** Nothing was written, because the key's current token could not be read. */
  public record NotBegun(GetReply why) implements FencedReply {}

  /** The token was accepted, and this is the outcome of the write. */
  public record Tried(PutReply outcome) implements FencedReply {}

  public sealed interface Reply extends Wire {}

  public sealed interface GetReply extends Reply {}

  public sealed interface PutReply extends Reply {}

  /**
   * The result of a read.
   *
   * @param siblings the versions, including tombstones; none if the key was never written or its
   *     tombstone was collected. Pass their context with the next write
   * @param answered the replicas whose states were merged
   */
  public record Found(String key, Siblings<Content> siblings, List<NodeId> answered)
      implements GetReply {}

  /**
   * The write is persisted on as many replicas as its level needs. The reply has no context,
   * because the client has not seen the key's other versions. Read the key before writing it again.
   *
   * @param dot identifies the write
   */
  public record Written(String key, Dot dot, List<NodeId> acknowledged) implements PutReply {}

  /**
   * Fewer replicas than the level needs replied in time. A write is not rolled back: it is
   * persisted on the replicas that acknowledged it, perhaps on others, and may still become
   * visible.
   *
   * @param copying the replicas that are new or have lost their disk, and serve no reads until they
   *     have copied the partition
   */
  public record NotEnough(String key, List<NodeId> acknowledged, int needed, List<NodeId> copying)
      implements GetReply, PutReply {

    public NotEnough {
      copying = List.copyOf(copying);
    }

    public NotEnough(String key, List<NodeId> acknowledged, int needed) {
      this(key, acknowledged, needed, List.of());
    }
  }

  /**
   * The first replica did not reply in time. The write may have been applied, or may still be. A
   * retry can leave the value twice, as siblings.
   */
  public record Unknown(String key, NodeId silent) implements PutReply {}

  /**
   * The status of a node's replicas.
   *
   * @param partitions how many the node stores
   * @param copying how many of them serve no reads yet
   * @param from the nodes that those still have to copy from
   */
  public record Home(int partitions, int copying, List<NodeId> from) implements Wire {}

  /** The node has too many requests in flight. Nothing was done. */
  public record Overloaded(int limit) implements GetReply, PutReply {}

  /**
   * The request is invalid or breaks a limit. Nothing was done.
   *
   * @param why names the limit and the remedy
   */
  public record Refused(String why) implements GetReply, PutReply {

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }
}
