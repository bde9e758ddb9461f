package dev.troupe.core.node;

import org.apache.pekko.actor.typed.ActorRef;

/**
 * Resolves stable node ids to actors. It does not define membership: the participants of a decision
 * are configured, and never inferred from which nodes can be found.
 */
public interface Discovery {

  /** Registers this node's actor for a protocol, so that other nodes can find it. */
  <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor);

  /** Returns a live view of the nodes' actors for a protocol. */
  <M> Peers<M> peers(ProtocolKey<M> protocol);
}
