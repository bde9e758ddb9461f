package dev.troupe.scenarios.sagas;

import com.typesafe.config.Config;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.stage.Children;
import dev.troupe.scenarios.stage.UnannouncedContext;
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
    return (node, spawner) -> {
      var proxy = spawner.spawn(create(node), "own-keys");
      payments.start(
          new UnannouncedContext<>(node, PAYMENTS, it -> proxy.tell(new Target(it))), spawner);
    };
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
          ActorRef<Reply> answer =
              Children.onReply(context, it -> ask.replyTo().tell(withKey(it, ask.key())));
          payments.tell(new Perform(key, ask.saga(), step, ask.what(), ask.facts(), answer));
          return Behaviors.same();
        });
  }

  /** Returns the reply under the original request's key. */
  private static Reply withKey(Reply reply, RequestKey key) {
    return switch (reply) {
      case Done done -> new Done(key, done.results());
      case Refused refused -> new Refused(key, refused.reason());
      case Expired expired -> new Expired(key);
      case Overloaded overloaded -> new Overloaded(key);
    };
  }
}
