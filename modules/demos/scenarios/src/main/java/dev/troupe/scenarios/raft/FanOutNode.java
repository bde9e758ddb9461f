package dev.troupe.scenarios.raft;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.registers.Registers;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Registers without a log: a node applies a write and broadcasts it. Each node applies writes in
 * the order of their arrival.
 */
record FanOutNode(
    ActorRef<Command> member,
    List<NodeId> others,
    Peers<FanOutNode.Write> peers,
    StateMachine cache) {

  private static final ProtocolKey<Write> KEY = new ProtocolKey<>("fan-out", Write.class);

  /** A write forwarded by another node. */
  record Write(Bytes command) implements Wire {}

  static Behavior<Request> create(
      NodeContext node, ActorRef<Command> member, List<NodeId> nodes, StateMachine cache) {
    return Behaviors.<Object>setup(
            context -> {
              Peers<Write> peers = node.discovery().peers(KEY);
              node.discovery().announce(KEY, context.getSelf().narrow());
              node.discovery().announce(Forwarder.key(Registers.GROUP), context.getSelf().narrow());
              var others = nodes.stream().filter(other -> !other.equals(node.id())).toList();
              return Behaviors.receiveMessage(
                  new FanOutNode(member, others, peers, cache)::receive);
            })
        .narrow();
  }

  private Behavior<Object> receive(Object message) {
    switch (message) {
      case Write write -> cache.apply(0, write.command().array());
      case Propose propose -> {
        byte[] answer = cache.apply(0, propose.command().array());
        others.forEach(other -> peers.tell(other, new Write(propose.command())));
        propose.replyTo().tell(new Applied(propose.id(), 0, new Bytes(answer)));
      }
      case Read read -> {
        byte[] value = cache.query(read.query().array());
        read.replyTo().tell(new Value(read.id(), 0, new Bytes(value)));
      }
      default -> member.tell((Command) message);
    }
    return Behaviors.same();
  }
}
