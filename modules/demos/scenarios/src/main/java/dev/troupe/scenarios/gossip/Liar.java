package dev.troupe.scenarios.gossip;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.membership.gossip.Effect;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.Gossip.Changed;
import dev.troupe.membership.gossip.Gossip.Describe;
import dev.troupe.membership.gossip.Gossip.Event;
import dev.troupe.membership.gossip.Gossip.GetMembership;
import dev.troupe.membership.gossip.Gossip.GetTraffic;
import dev.troupe.membership.gossip.Gossip.Membership;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import dev.troupe.membership.gossip.Gossip.Subscribe;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.GossipState;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Signer;
import dev.troupe.membership.gossip.View;
import dev.troupe.node.Roles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A member with a valid key that forges gossip about others. It runs the normal protocol state but
 * verifies nothing, and from its first metadata update on, feeds that state a lie every two
 * seconds. Each lie is therefore spread, repeated and defended like real gossip, under the liar's
 * own signature.
 */
final class Liar {

  private static final Duration LIES_EVERY = Duration.ofSeconds(2);

  private record Wakeup() {}

  private record Lie() {}

  private final NodeContext node;
  private final TimerScheduler<Object> timers;
  private final RandomGenerator random;
  private final Peers<Gossip.Command> peers;
  private final GossipState state;
  private final Lies lies;
  private final List<ActorRef<Event>> subscribers = new ArrayList<>();

  private Liar(
      NodeContext node, GossipSettings settings, Profile profile, TimerScheduler<Object> timers) {
    this.node = node;
    this.timers = timers;
    this.random = node.random("gossip");
    this.peers = node.discovery().peers(Gossip.KEY);
    var signer = new UnverifyingSigner(Signer.of(settings.keys(), node.id(), node.wall()));
    this.lies = new Lies(node.id(), signer.seals());
    this.state =
        new GossipState(
            node.id(),
            settings,
            signer,
            node.wall().now().toEpochMilli(),
            profile,
            View.EMPTY,
            node.monotonic().nanos(),
            random);
  }

  /**
   * Returns the standard roles, with {@code liar} as the lying node.
   *
   * @param keys adds a node's keys to its settings
   */
  static Roles among(BiFunction<NodeId, GossipSettings, GossipSettings> keys) {
    return Roles.standard()
        .gossiping(
            new Roles.Member() {
              @Override
              public GossipSettings settings(NodeId node, GossipSettings read) {
                return keys.apply(node, read);
              }

              @Override
              public Behavior<Gossip.Command> create(
                  NodeContext node, GossipSettings settings, Profile profile) {
                return node.id().name().equals(Gossiping.LIAR)
                    ? lying(node, settings, profile)
                    : GossipKeeper.persistent(node, settings, profile);
              }
            });
  }

  private static Behavior<Gossip.Command> lying(
      NodeContext node, GossipSettings settings, Profile profile) {
    Behavior<Object> behavior =
        Actors.withTimers(
            (context, timers) -> {
              node.discovery().announce(Gossip.KEY, context.getSelf().narrow());
              var liar = new Liar(node, settings, profile, timers);
              liar.sleep();
              return Behaviors.receiveMessage(liar::receive);
            });
    return behavior.narrow();
  }

  private Behavior<Object> receive(Object message) {
    long now = node.monotonic().nanos();
    switch (message) {
      case Wakeup wakeup -> enact(state.wakeup(now, random));
      case Lie lie -> lies.next(state.view()).ifPresent(made -> tell(made, now));
      case Describe describe -> timers.startTimerWithFixedDelay(new Lie(), LIES_EVERY);
      case PeerMessage heard -> enact(state.receive(heard, now));
      case GetMembership(var replyTo) -> replyTo.tell(membership(now));
      case GetTraffic(var replyTo) -> replyTo.tell(state.traffic());
      case Subscribe(var subscriber) -> {
        subscribers.add(subscriber);
        subscriber.tell(membership(now));
      }
      default -> {} // nobody asks it for more
    }
    return Behaviors.same();
  }

  private void tell(Lies.Made lie, long now) {
    node.trace().emit("lie-told", "kind", lie.kind(), "about", lie.about().name());
    enact(state.receive(lie.message(), now));
  }

  private Membership membership(long now) {
    return new Membership(node.id(), state.view(), state.suspects(now));
  }

  private void enact(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Send(var to, var message) -> peers.tell(to, message);
        case Effect.Tell(Entry entry) -> subscribers.forEach(s -> s.tell(new Changed(entry)));
        case Effect.Report(var what, var details) -> node.trace().emit(what, details);
        case Effect.CheckConnection check -> {}
        case Effect.Depart depart -> {}
      }
    }
    sleep();
  }

  private void sleep() {
    long delay = Math.max(0, state.wakeAt() - node.monotonic().nanos());
    timers.startSingleTimer("wakeup", new Wakeup(), Duration.ofNanos(delay));
  }
}
