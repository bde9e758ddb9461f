package dev.troupe.replication.partition;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The protocol for inspecting and changing an agreed ring. */
public final class Partitioning {

  /** The discovery key of a node's partitioning actor. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("partitioning", Command.class);

  private Partitioning() {}

  public sealed interface Command extends Wire {}

  /** Requests the status of the ring. */
  public record GetRing(ActorRef<Ring> replyTo) implements Command {}

  /**
   * Adds a node, which then takes over its share of the partitions. A node that is listed in its
   * own settings does this at its first start. The reply comes when the change is agreed.
   */
  public record Join(NodeId node, ActorRef<Ring> replyTo) implements Command {}

  /**
   * Removes a node, whose partitions the others take over. Stop it once it stores none. The reply
   * comes when the change is agreed.
   *
   * @param gone whether the node and its disk are permanently lost, so that nobody waits to copy
   *     from it
   */
  public record Leave(NodeId node, boolean gone, ActorRef<Ring> replyTo) implements Command {}

  /** The status of a node in the ring. */
  public enum Part {
    IN,
    LEAVING,
    GONE
  }

  /**
   * The status of the ring as one node knows it.
   *
   * @param kept how many partitions each node stores or is receiving
   * @param moving how many partitions are moving
   * @param partitions the number of partitions; 0 until the ring is bootstrapped
   */
  public record Ring(List<Kept> kept, int moving, int partitions) implements Wire {

    public Ring {
      kept = List.copyOf(kept);
    }
  }

  /** A node's status and its number of partitions. */
  public record Kept(NodeId node, Part part, int partitions) {}

  /**
   * Applies ring changes to a node's replicas.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public interface Home {

    /**
     * Adopts new epochs of these partitions, and rejects requests with older ones from then on.
     *
     * @param then runs when the change is persisted
     */
    void adopt(SortedMap<Integer, Homes> changed, Runnable then);
  }
}
