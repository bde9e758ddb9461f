package dev.troupe.benchmarks.outbox;

import dev.troupe.benchmarks.load.CountingEntity;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.NodeMain;
import dev.troupe.node.Roles;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink;
import dev.troupe.transactions.outbox.Sink.Delivery;
import dev.troupe.transactions.outbox.Topic;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * A standard node with the additional role {@code teller}: a topic, and actors whose events its
 * outbox sends to the next node's topic. An actor writes more events once its previous ones are
 * delivered.
 */
public final class PublishingNode {

  static final List<String> NODES = List.of("node-1", "node-2", "node-3");
  static final int ACTORS = 400;

  /** The number of events that an actor writes at a time. */
  static final int EVENTS = 50;

  static final String OUTBOX = "told";

  private static final ProtocolKey<Delivery> TOPIC = new ProtocolKey<>("topic", Delivery.class);

  private enum More {
    EVENTS
  }

  record Noted(String text) implements Wire {}

  private static final class Noting extends CountingEntity<More, Noted> {
    Noting(String name) {
      super(PersistenceId.of("notes", name));
    }

    @Override
    public CommandHandler<More, Noted, Integer> commandHandler() {
      return (count, more) ->
          Effect().persist(Collections.nCopies(EVENTS, new Noted("x".repeat(100))));
    }

    @Override
    public Set<String> tagsFor(Noted event) {
      return Collections.singleton(OUTBOX);
    }
  }

  private PublishingNode() {}

  public static void main(String[] arguments) {
    Roles.Starter teller = (node, spawner) -> spawner.spawn(teller(node), "teller");
    NodeMain.run(arguments, Roles.standard().starting("teller", teller));
  }

  private static Behavior<Void> teller(NodeContext node) {
    return Behaviors.setup(
        context -> {
          node.discovery().announce(TOPIC, context.spawn(Topic.create("heard"), "topic"));
          var actors = new TreeMap<String, ActorRef<More>>();
          for (int i = 0; i < ACTORS; i++) {
            String name = "notes-" + i;
            ActorRef<More> actor =
                context.spawn(Behaviors.<More>setup(own -> new Noting(name)), name);
            actor.tell(More.EVENTS);
            actors.put(PersistenceId.of("notes", name).id(), actor);
          }
          Outbox.start(
              context,
              node,
              OUTBOX,
              OUTBOX,
              event -> Optional.of(((Noted) event.event()).text()),
              toTheNext(context, node, actors));
          return Behaviors.empty();
        });
  }

  private static Sink toTheNext(
      ActorContext<?> context, NodeContext node, Map<String, ActorRef<More>> actors) {
    var next = new NodeId(NODES.get((NODES.indexOf(node.id().name()) + 1) % NODES.size()));
    var topics = node.discovery().peers(TOPIC);
    Sink topic = Sink.actors(context.getSystem(), message -> topics.find(next));
    return (message, deadline) ->
        topic
            .send(message, deadline)
            .thenApply(
                receipt -> {
                  if (receipt instanceof Taken && message.sequence() % EVENTS == 0) {
                    actors.get(message.key()).tell(More.EVENTS);
                  }
                  return receipt;
                });
  }
}
