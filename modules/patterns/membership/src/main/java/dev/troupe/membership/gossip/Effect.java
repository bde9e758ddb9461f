package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import org.apiguardian.api.API;

/** A side effect that {@link GossipState} asks its actor to perform, in order. */
@API(status = API.Status.INTERNAL)
public sealed interface Effect {

  /** Sends a message to another member. */
  record Send(NodeId to, PeerMessage message) implements Effect {}

  /** Publishes a newer entry to the subscribers. */
  record Tell(Entry entry) implements Effect {}

  /** Emits a trace event; the details alternate names and values. */
  record Report(String what, Object... details) implements Effect {}

  /** Asks whether the member's process refuses connections. Ignoring it only delays a verdict. */
  record CheckConnection(Entry member) implements Effect {}

  /** This node's departure has been gossiped, so pending {@code Leave} requests get their reply. */
  record Depart() implements Effect {}
}
