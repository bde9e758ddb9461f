package dev.troupe.membership.example;

import dev.troupe.core.node.NodeContext;
import dev.troupe.membership.emergent.Emergent;
import dev.troupe.membership.emergent.EmergentKeeper;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Members that find each other by gossip, one of whom tidies up. */
final class Neighbors {

  private Neighbors() {}

  /** Joins the cluster, publishes this node's zone, and reports membership changes. */
  static Behavior<Gossip.Event> join(NodeContext node, Consumer<String> say) {
    return Behaviors.setup(
        context -> {
          var settings = GossipSettings.from(context.getSystem().settings().config());
          var zone = new Profile.Property("zone", "a");
          var me = new Profile(List.of("shop"), "1.0", 0, List.of(zone));
          var gossip = context.spawn(GossipKeeper.create(node, settings, me), "gossip");
          gossip.tell(new Gossip.Subscribe(context.getSelf()));
          context.spawn(tidy(node, gossip, say), "tidying");
          return Behaviors.receiveMessage(
              event -> {
                if (event instanceof Gossip.Changed(var member)) {
                  say.accept(member.origin() + " is " + member.status());
                }
                return Behaviors.same();
              });
        });
  }

  /** Cleans up while this node is the oldest member. Two nodes may do so for a while. */
  static Behavior<Emergent.Leader> tidy(
      NodeContext node, ActorRef<Gossip.Command> gossip, Consumer<String> say) {
    return Behaviors.setup(
        context -> {
          var emergent = context.spawn(EmergentKeeper.create(node, gossip), "emergent");
          emergent.tell(new Emergent.Subscribe(context.getSelf()));
          return Behaviors.receiveMessage(
              leader -> {
                say.accept(node.id() + (leader.self() ? " tidies up" : " leaves it to others"));
                return Behaviors.same();
              });
        });
  }
}
