package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.time.version.Siblings;

/** Stores the writes that a replica missed, on behalf of a coordinator. */
@FunctionalInterface
public interface Hinting {

  /**
   * Stores a hint until the replica has received it. Returns at once.
   *
   * @param kept runs when the hint is persisted or, if there was no space, when its key is durably
   *     marked for anti-entropy
   */
  void hint(NodeId replica, String key, Siblings<Content> state, Runnable kept);

  /**
   * Stores a hint on the node {@code keeper} too, for a sloppy quorum.
   *
   * @param kept runs when that node has persisted it; never if it is down or has no space
   */
  default void standIn(
      NodeId keeper, NodeId replica, String key, Siblings<Content> state, Runnable kept) {}

  /**
   * Returns an instance that stores nothing. Only read repair and anti-entropy then repair
   * replicas.
   */
  static Hinting none() {
    return (replica, key, state, kept) -> kept.run();
  }
}
