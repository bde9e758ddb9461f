package dev.troupe.replication.antientropy;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** The protocol of a node's anti-entropy. */
public final class AntiEntropy {

  /** The discovery key of a node's anti-entropy actor. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("anti-entropy", Command.class);

  private AntiEntropy() {}

  public sealed interface Command extends Wire {}

  /**
   * Starts comparing every partition on this node with all its other replicas. If such a repair is
   * in progress, it continues instead.
   */
  public record Repair(ActorRef<Progress> replyTo) implements Command {}

  public record GetProgress(ActorRef<Progress> replyTo) implements Command {}

  /**
   * The progress of the last requested repair.
   *
   * @param comparisons how many pairs of a partition and another replica it has; 0 if none was
   *     requested
   * @param done how many of them are finished
   * @param brought the keys that changed on this node
   * @param sent the keys that changed on other replicas
   * @param silent the replicas that did not reply; repeat the repair when they are back
   */
  public record Progress(int comparisons, int done, long brought, long sent, List<NodeId> silent)
      implements Wire {

    public Progress {
      silent = List.copyOf(silent);
    }
  }
}
