package dev.troupe.scenarios.sagas;

import com.typesafe.config.Config;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.stage.Children;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Expired;
import dev.troupe.transactions.saga.Participant.Overloaded;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Refused;
import dev.troupe.transactions.saga.Participant.Reply;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A proxy for the payment service that gives each incoming request a new key, so that a retry
 * becomes another payment. A refund applies to the last payment.
 */
final class RekeyingProxy {

  private static final ProtocolKey<Perform> PAYMENTS = Participant.key("payments");

  private RekeyingProxy() {}

  /** The real payment service. */
  private record Target(ActorRef<Perform> payments) {}

  /** Replaces the role {@code payments}. */
  static Roles.Starter role(NodeId id, Config config) {
    var payments = Roles.standard().byName().get("payments").prepare(id, config);
    return (node, spawner) ->
        payments.start(new Hidden(node, spawner.spawn(create(node), "own-keys")), spawner);
  }

  /** A node context that announces the proxy instead of the payment service. */
  private record Hidden(NodeContext node, ActorRef<Object> front) implements Delegated {

    @Override
    public Discovery discovery() {
      return new Discovery() {
        @Override
        public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
          if (protocol.equals(PAYMENTS)) {
            front.tell(new Target(actor.unsafeUpcast()));
          } else {
            node.discovery().announce(protocol, actor);
          }
        }

        @Override
        public <M> Peers<M> peers(ProtocolKey<M> protocol) {
          return node.discovery().peers(protocol);
        }
      };
    }
  }

  private static Behavior<Object> create(NodeContext node) {
    return Behaviors.receive(
        (context, target) -> {
          node.discovery().announce(PAYMENTS, context.getSelf().narrow());
          return before(node, ((Target) target).payments());
        });
  }

  private static Behavior<Object> before(NodeContext node, ActorRef<Perform> payments) {
    String incarnation = "payments-" + node.wall().now().toEpochMilli();
    Map<String, String> last = new TreeMap<>();
    var count = new long[1];
    return Behaviors.receive(
        (context, message) -> {
          var ask = (Perform) message;
          var key = new RequestKey(incarnation, ++count[0]);
          if (ask.what().equals("charge")) {
            last.put(ask.saga(), "charge " + key);
          }
          String step = last.getOrDefault(ask.saga(), ask.step());
          ActorRef<Reply> answer = Children.forOneRequest(context, answer(ask));
          payments.tell(new Perform(key, ask.saga(), step, ask.what(), ask.facts(), answer));
          return Behaviors.same();
        });
  }

  /** Replies under the original request's key. */
  private static Behavior<Reply> answer(Perform ask) {
    return Behaviors.receiveMessage(
        reply -> {
          ask.replyTo()
              .tell(
                  switch (reply) {
                    case Done done -> new Done(ask.key(), done.results());
                    case Refused refused -> new Refused(ask.key(), refused.reason());
                    case Expired expired -> new Expired(ask.key());
                    case Overloaded overloaded -> new Overloaded(ask.key());
                  });
          return Behaviors.stopped();
        });
  }
}
