package dev.troupe.transactions.typedsaga;

import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.transactions.placement.Placement;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The context of an orchestrator that can move between nodes. It has a logical name, under which it
 * finds the extension's participants. Others are found as {@code troupe.saga.owners} says.
 */
record SagaOwner(NodeContext node, NodeId id, Placement placement) implements Delegated, Discovery {

  @Override
  public Discovery discovery() {
    return this;
  }

  @Override
  public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
    // Clients reach the orchestrator through the placement.
  }

  @Override
  public <M> Peers<M> peers(ProtocolKey<M> protocol) {
    Peers<M> others = node.discovery().peers(protocol);
    return owner -> owner.equals(id) ? placement.find(protocol.name()) : others.find(owner);
  }
}
