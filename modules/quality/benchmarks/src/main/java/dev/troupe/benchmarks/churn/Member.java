package dev.troupe.benchmarks.churn;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Tapped;
import dev.troupe.membership.emergent.Emergent;
import dev.troupe.membership.emergent.EmergentKeeper;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.Gossip.Changed;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.Gossip.Membership;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Sizes;
import dev.troupe.membership.gossip.View;
import dev.troupe.simulation.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;

/** One incarnation of a node: the real actors, their traffic, and their view. */
final class Member {

  private final Case run;
  private final NodeContext node;
  private final TrafficMeter meter;
  private final View known;
  private final MembershipRecorder recorder;
  private final long born;
  private Serializer serializer;
  private ActorRef<Gossip.Command> gossip;
  private ActorRef<Gossip.Event> listener;
  private Optional<NodeId> leader = Optional.empty();
  private View view = View.EMPTY;
  private boolean gone;

  Member(Case run, NodeContext node, TrafficMeter meter, View known, MembershipRecorder recorder) {
    this.run = run;
    this.node = node;
    this.meter = meter;
    this.known = known;
    this.recorder = recorder;
    this.born = node.wall().now().toEpochMilli();
  }

  /** The node's guardian. */
  Behavior<?> behavior() {
    return Behaviors.setup(
        context -> {
          var serialization = SerializationExtension.get(context.getSystem());
          serializer = serialization.serializerFor(Exchange.class);
          gossip = context.spawn(keeper(), "gossip");
          listener = context.spawn(Behaviors.receiveMessage(this::hear), "listener");
          gossip.tell(new Gossip.Subscribe(listener));
          var emergent = context.spawn(EmergentKeeper.create(node, gossip), "emergent");
          emergent.tell(
              new Emergent.Subscribe(
                  context.spawn(Behaviors.receiveMessage(this::follow), "follower")));
          return Behaviors.empty();
        });
  }

  private Behavior<Gossip.Command> keeper() {
    return GossipKeeper.create(
        new Tapped(node, message -> Optional.of(send(message))),
        run.settings(),
        Profile.BLANK,
        known);
  }

  private Behavior<Gossip.Event> hear(Gossip.Event event) {
    switch (event) {
      case Membership membership -> view = membership.members();
      case Changed(var entry) -> recorder.hear(entry);
    }
    return Behaviors.same();
  }

  private Behavior<Emergent.Leader> follow(Emergent.Leader news) {
    leader = news.leader();
    return Behaviors.same();
  }

  // Outgoing messages

  private Object send(Object message) {
    boolean twin = run.way() == Case.Way.WHOLE_VIEWS;
    Object sent = twin && message instanceof Exchange exchange ? whole(exchange) : message;
    meter.sent(serializer.toBinary(sent).length + Sizes.ENVELOPE, node.monotonic().nanos());
    return sent;
  }

  /**
   * Puts the node's whole view in the message. An opening still carries the view's digest, so there
   * is no reply if both views are equal.
   */
  private Exchange whole(Exchange exchange) {
    Map<NodeId, Entry> all = new TreeMap<>();
    recorder.members().forEach(entry -> all.put(entry.origin(), entry));
    exchange.entries().forEach(entry -> all.put(entry.origin(), entry));
    return new Exchange(
        exchange.from(),
        exchange.opening(),
        List.copyOf(all.values()),
        exchange.opening() ? exchange.ranges() : List.of(),
        List.of(),
        List.of());
  }

  // Control by the benchmark

  /** Makes the node leave. */
  void leave(SimulatedNode self) {
    self.call(
        "leave",
        system ->
            gossip.tell(
                new Gossip.Leave(
                    system.systemActorOf(
                        Behaviors.receiveMessage(this::said), "leaving", Props.empty()))));
  }

  private Behavior<Gossip.Gone> said(Gossip.Gone word) {
    gone = true;
    return Behaviors.stopped();
  }

  /** Requests the node's view, which arrives a moment later. */
  void show(SimulatedNode self) {
    self.call("show", system -> gossip.tell(new Gossip.GetMembership(listener.narrow())));
  }

  /** Returns the view from the last {@link #show}. */
  View view() {
    return view;
  }

  Optional<NodeId> leader() {
    return leader;
  }

  /** Returns whether the node has finished leaving. */
  boolean isGone() {
    return gone;
  }

  /** Returns whether the entry belongs to this incarnation rather than an earlier one. */
  boolean isOfThisLife(Entry entry) {
    return entry.incarnation() >= born;
  }
}
