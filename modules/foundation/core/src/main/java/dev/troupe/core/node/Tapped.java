package dev.troupe.core.node;

import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * A node context that intercepts messages to other nodes, to count them or, in a naive twin, to
 * drop some.
 *
 * @param through returns the message to send, or empty to drop it
 */
@API(status = API.Status.INTERNAL)
public record Tapped(NodeContext node, Function<Object, Optional<Object>> through)
    implements Delegated {

  @Override
  public Discovery discovery() {
    Discovery plain = node.discovery();
    return new Discovery() {
      @Override
      public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
        plain.announce(protocol, actor);
      }

      @Override
      public <M> Peers<M> peers(ProtocolKey<M> protocol) {
        Peers<M> peers = plain.peers(protocol);
        return new Peers<>() {
          @Override
          public Optional<ActorRef<M>> find(NodeId id) {
            return peers.find(id);
          }

          @Override
          public void tell(NodeId id, M message) {
            if (find(id).isPresent()) {
              through
                  .apply(message)
                  .ifPresent(passed -> peers.tell(id, protocol.type().cast(passed)));
            }
          }
        };
      }
    };
  }
}
