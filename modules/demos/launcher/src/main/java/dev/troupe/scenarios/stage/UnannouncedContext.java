package dev.troupe.scenarios.stage;

import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A node context that does not announce this protocol, because a proxy announces it instead.
 *
 * @param found receives the actor that would have been announced
 */
public record UnannouncedContext<H>(
    NodeContext node, ProtocolKey<H> hidden, Consumer<ActorRef<H>> found) implements Delegated {

  @Override
  public Discovery discovery() {
    Discovery plain = node.discovery();
    return new Discovery() {
      @Override
      public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
        if (protocol.equals(hidden)) {
          found.accept(actor.unsafeUpcast());
        } else {
          plain.announce(protocol, actor);
        }
      }

      @Override
      public <M> Peers<M> peers(ProtocolKey<M> protocol) {
        return plain.peers(protocol);
      }
    };
  }
}
