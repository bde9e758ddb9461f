package dev.troupe.membership.health;

import dev.troupe.core.node.NodeId;
import java.util.List;

/**
 * Derives the health levels of a node's peers from their heartbeats. Times are nanoseconds of one
 * monotonic clock and never decrease. Not thread-safe.
 */
public interface Health {

  /** A factory for a {@link Health}. */
  @FunctionalInterface
  interface Start {

    /** Creates an instance that has not received any heartbeat yet. */
    Health at(HealthSettings settings, List<NodeId> peers, long now);
  }

  /** Returns when {@link #check} is due. */
  long checkAt();

  /** Returns the timeout multiplier: 1 while this node is healthy, and more while it is not. */
  int patience();

  /**
   * Returns a peer's current health.
   *
   * @throws IllegalArgumentException if this node does not monitor the peer
   */
  Standing standing(NodeId peer, long now);

  /**
   * Returns a peer's level.
   *
   * @throws IllegalArgumentException if this node does not monitor the peer
   */
  Level level(NodeId peer);

  /**
   * Processes a heartbeat.
   *
   * @param reborn whether it is the first heartbeat of a new incarnation
   * @throws IllegalArgumentException if this node does not monitor the peer
   */
  List<Verdict> beat(NodeId from, boolean reborn, long now);

  /** Evaluates all peers, if a check is due. */
  List<Verdict> check(long now);

  /**
   * Records that this node sent a round of heartbeats.
   *
   * @param unheard whether most peers have failed to echo its earlier heartbeats
   */
  void round(boolean unheard);
}
