package dev.troupe.membership.live;

import dev.troupe.core.Wire;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.pekko.ArterySockets;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Finds out whether other nodes' TCP connections end at this process, and if so, announces that
 * under {@link #DIRECT}.
 *
 * <p>Settings cannot tell, because a sidecar may intercept the traffic. So this actor asks one peer
 * for the addresses and ports at both ends of that peer's connections to this node. A proxy or an
 * address translation on the way makes them differ from the ends of the connections that this node
 * has accepted.
 */
final class DirectListener {
  static final ProtocolKey<Command> DIRECT = new ProtocolKey<>("direct-listener", Command.class);

  private static final ProtocolKey<Command> KEY = new ProtocolKey<>("listener", Command.class);

  sealed interface Command {}

  /** Names a peer to ask, in case none has replied yet. */
  record Verify(NodeId peer) implements Command {}

  record GetConnections(ActorRef<Connections> replyTo) implements Command, Wire {}

  record Connections(List<String> ends) implements Command, Wire {}

  private final Discovery discovery;
  private final Peers<Command> peers;
  private final ActorRef<Command> self;
  private final ActorSystem system;

  /** Other kernels than Linux refuse a connection when the backlog of a paused process is full. */
  private boolean isDecided = !System.getProperty("os.name").equals("Linux");

  private DirectListener(Discovery discovery, ActorContext<Command> context) {
    this.discovery = discovery;
    this.peers = discovery.peers(KEY);
    this.self = context.getSelf();
    this.system = context.getSystem().classicSystem();
  }

  static Behavior<Command> create(Discovery discovery) {
    return Behaviors.setup(
        context -> {
          discovery.announce(KEY, context.getSelf());
          return Behaviors.receiveMessage(new DirectListener(discovery, context)::receive);
        });
  }

  private Behavior<Command> receive(Command command) {
    switch (command) {
      case Verify(var peer) -> {
        if (!isDecided) {
          peers.tell(peer, new GetConnections(self.narrow()));
        }
      }
      case GetConnections(var replyTo) ->
          replyTo.tell(
              new Connections(ArterySockets.outboundEnds(system, replyTo.path().address())));
      case Connections(var ends) -> {
        if (!isDecided && !ends.isEmpty()) {
          isDecided = true;
          if (ArterySockets.inboundEnds(system).stream().anyMatch(ends::contains)) {
            discovery.announce(DIRECT, self);
          }
        }
      }
    }
    return Behaviors.same();
  }
}
