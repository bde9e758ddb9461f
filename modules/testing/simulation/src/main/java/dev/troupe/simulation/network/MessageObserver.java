package dev.troupe.simulation.network;

import dev.troupe.core.node.NodeId;

/** Observes the messages between nodes, without affecting the run. */
@FunctionalInterface
public interface MessageObserver {

  /**
   * Called when a message is sent.
   *
   * @param what the name of the message's class
   * @return an action that runs on delivery: never for a lost message, twice for a duplicated one
   */
  Runnable sent(NodeId from, NodeId to, String what);
}
