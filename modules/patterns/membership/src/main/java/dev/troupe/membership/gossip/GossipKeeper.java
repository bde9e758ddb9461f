package dev.troupe.membership.gossip;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.runner.ShutdownDrain;
import dev.troupe.membership.gossip.Gossip.Changed;
import dev.troupe.membership.gossip.Gossip.Command;
import dev.troupe.membership.gossip.Gossip.ConnectionRefused;
import dev.troupe.membership.gossip.Gossip.Describe;
import dev.troupe.membership.gossip.Gossip.Event;
import dev.troupe.membership.gossip.Gossip.GetMembership;
import dev.troupe.membership.gossip.Gossip.GetTraffic;
import dev.troupe.membership.gossip.Gossip.Gone;
import dev.troupe.membership.gossip.Gossip.KeysAnswer;
import dev.troupe.membership.gossip.Gossip.KeysInUse;
import dev.troupe.membership.gossip.Gossip.KeysRefused;
import dev.troupe.membership.gossip.Gossip.Leave;
import dev.troupe.membership.gossip.Gossip.Membership;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import dev.troupe.membership.gossip.Gossip.Recovered;
import dev.troupe.membership.gossip.Gossip.Subscribe;
import dev.troupe.membership.gossip.Gossip.Unsubscribe;
import dev.troupe.membership.gossip.Gossip.UseKeys;
import dev.troupe.membership.gossip.Gossip.Wakeup;
import dev.troupe.membership.gossip.Gossip.Watch;
import dev.troupe.membership.live.ConnectionCheck;
import dev.troupe.membership.live.StartedActors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The actor of a gossip member. It drives a {@link GossipState} with one timer. */
public final class GossipKeeper {

  private final NodeContext node;
  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final RandomGenerator random;
  private final Peers<Command> peers;
  private final GossipState state;
  private final Duration probeTimeout;
  private final Optional<ActorRef<ConnectionCheck.Command>> connections;
  private final List<ActorRef<Event>> subscribers = new ArrayList<>();
  private final List<ActorRef<Membership>> watchers = new ArrayList<>();
  private final List<ActorRef<Gone>> leaving = new ArrayList<>();
  private Optional<ActorRef<Remembered>> journal = Optional.empty();
  private Remembered remembered = Remembered.NOTHING;
  private Optional<Membership> watched = Optional.empty();
  private long timerAt = GossipState.NEVER;
  private boolean hasDeparted;

  /**
   * Creates this node's member, which announces itself under {@link Gossip#KEY} and joins through
   * the contacts. It leaves in a planned coordinated shutdown, and stores nothing.
   *
   * @param profile the member's initial profile
   */
  public static Behavior<Command> create(
      NodeContext node, GossipSettings settings, Profile profile) {
    return create(node, settings, profile, View.EMPTY);
  }

  /**
   * Creates this node's member with an initial view.
   *
   * @param known members that are already known, from a previous incarnation or from configuration
   */
  public static Behavior<Command> create(
      NodeContext node, GossipSettings settings, Profile profile, View known) {
    return Actors.withTimers(
        (context, timers) ->
            new GossipKeeper(node, settings, profile, known, context, timers).start());
  }

  /**
   * Creates a member that also stores its incarnation and the members that it knows, and rejoins
   * through those after a restart. It never waits for the disk. It stores nothing if {@code
   * troupe.gossip.persistence} is off, or {@code troupe-journal} is not on the class path.
   */
  public static Behavior<Command> persistent(
      NodeContext node, GossipSettings settings, Profile profile) {
    return Behaviors.setup(
        context -> {
          var config = context.getSystem().settings().config();
          if (config.getBoolean("troupe.gossip.persistence")
              && config.hasPath(GossipJournal.PLUGIN + ".class")) {
            context.spawn(GossipJournal.create(node, context.getSelf()), "journal");
          }
          return create(node, settings, profile);
        });
  }

  private GossipKeeper(
      NodeContext node,
      GossipSettings settings,
      Profile profile,
      View known,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    this.node = node;
    this.context = context;
    this.timers = timers;
    this.random = node.random("gossip");
    this.peers = node.discovery().peers(Gossip.KEY);
    this.probeTimeout = settings.probeTimeout();
    this.connections = ConnectionCheck.spawn(context, node.discovery());
    // The wall clock lets the member start without its disk. If the clock went back, it raises the
    // incarnation when it recovers the stored one, or finds its old entry in another view.
    long incarnation = node.wall().now().toEpochMilli();
    var signer = Signer.of(settings.keys(), node.id(), node.wall());
    long now = node.monotonic().nanos();
    this.state =
        new GossipState(node.id(), settings, signer, incarnation, profile, known, now, random);
  }

  private Behavior<Command> start() {
    node.discovery().announce(Gossip.KEY, context.getSelf());
    var started = StartedActors.of(context.getSystem());
    started.add(Gossip.KEY, context.getSelf());
    var announcement = announceShutdown();
    var departure = leaveAtShutdown();
    sleep();
    return Behaviors.receive(Command.class)
        .onAnyMessage(this::receive)
        .onSignal(
            PostStop.class,
            stopped -> {
              announcement.cancel();
              departure.cancel();
              started.remove(Gossip.KEY, context.getSelf());
              return Behaviors.same();
            })
        .build();
  }

  /** The others must stop choosing this node before its servers stop accepting connections. */
  private Cancellable announceShutdown() {
    ActorRef<Command> self = context.getSelf();
    return ShutdownDrain.inPhase(
        context.getSystem(),
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "troupe-gossip",
        () -> {
          self.tell(new Gossip.Stopping());
          return CompletableFuture.completedStage(Done.done());
        });
  }

  /** If the others learn of the departure too late, they detect it like a crash. */
  private Cancellable leaveAtShutdown() {
    var system = context.getSystem();
    ActorRef<Command> self = context.getSelf();
    Duration timeout = ShutdownDrain.timeAfterWork(system).multipliedBy(9).dividedBy(10);
    return ShutdownDrain.afterWork(
        system,
        "troupe-gossip",
        () -> Asks.get(system).<Command, Gone>ask(self, Leave::new, timeout));
  }

  private Behavior<Command> receive(Command command) {
    long now = node.monotonic().nanos();
    switch (command) {
      case Wakeup wakeup -> {
        timerAt = GossipState.NEVER;
        enact(state.wakeup(now, random));
      }
      case ConnectionRefused(var member) -> enact(state.connectionRefused(member, now));
      case PeerMessage message -> enact(state.receive(message, now));
      case Recovered(var stored, var replyTo) -> {
        journal = Optional.of(replyTo);
        enact(state.recover(stored, now));
        store(replyTo);
      }
      case Describe(var profile) -> enact(state.describe(profile, now));
      case Gossip.Stopping stopping -> enact(state.announceLeaving(now));
      case Leave(var replyTo) -> {
        leaving.add(replyTo);
        enact(state.leave(now));
        if (hasDeparted) {
          depart();
        }
      }
      case UseKeys(var keys, var replyTo) -> replyTo.tell(use(keys, now));
      case GetMembership(var replyTo) -> replyTo.tell(membership(now));
      case GetTraffic(var replyTo) -> replyTo.tell(state.traffic());
      case Subscribe(var subscriber) -> {
        subscribers.add(subscriber);
        context.watchWith(subscriber, new Unsubscribe(subscriber));
        subscriber.tell(membership(now));
      }
      case Watch(var watcher) -> {
        watchers.add(watcher);
        context.watchWith(watcher, new Unsubscribe(watcher));
        watcher.tell(membership(now));
      }
      case Unsubscribe(var subscriber) -> {
        subscribers.removeIf(subscriber::equals);
        watchers.removeIf(subscriber::equals);
      }
    }
    notifyWatchers(now);
    return Behaviors.same();
  }

  /** A suspicion can begin or end without a change of any entry. */
  private void notifyWatchers(long now) {
    if (!watchers.isEmpty()) {
      Membership current = membership(now);
      if (!watched.equals(Optional.of(current))) { // A changed view is another object.
        watched = Optional.of(current);
        watchers.forEach(it -> it.tell(current));
      }
    }
  }

  private KeysAnswer use(KeyRing keys, long now) {
    Signer signer;
    try {
      signer = Signer.of(keys, node.id(), node.wall());
    } catch (IllegalArgumentException | IllegalStateException e) {
      return new KeysRefused(e.getMessage());
    }
    enact(state.use(signer, now));
    return new KeysInUse();
  }

  private void enact(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Send(var to, var message) -> send(to, message);
        case Effect.Tell(var entry) -> publish(entry);
        case Effect.Report(var what, var details) -> node.trace().emit(what, details);
        case Effect.CheckConnection(var member) -> checkConnection(member);
        case Effect.Depart departure -> depart();
      }
    }
    if (effects.stream().anyMatch(Effect.Tell.class::isInstance)) {
      journal.ifPresent(this::store);
    }
    sleep();
  }

  private void checkConnection(Entry member) {
    ActorRef<Command> self = context.getSelf();
    Runnable report = () -> self.tell(new ConnectionRefused(member));
    var check =
        new ConnectionCheck.Check(member.origin(), member.incarnation(), probeTimeout, report);
    connections.ifPresent(it -> it.tell(check));
  }

  private void send(NodeId to, PeerMessage message) {
    peers.tell(to, message);
    if (connections.isPresent() && message.plain() instanceof Gossip.Probe) {
      state
          .view()
          .find(to)
          .ifPresent(
              it -> connections.get().tell(new ConnectionCheck.Verify(to, it.incarnation())));
    }
  }

  private void publish(Entry entry) {
    subscribers.forEach(it -> it.tell(new Changed(entry)));
    if (entry.status().isGone()) {
      connections.ifPresent(it -> it.tell(new ConnectionCheck.Remove(entry.origin())));
    }
  }

  private void store(ActorRef<Remembered> in) {
    Remembered next = state.remembered();
    if (!next.equals(remembered)) {
      remembered = next;
      in.tell(next);
    }
  }

  private void depart() {
    hasDeparted = true;
    leaving.forEach(asked -> asked.tell(new Gone(node.id())));
    leaving.clear();
  }

  private void sleep() {
    if (timerAt != state.wakeAt()) {
      timerAt = state.wakeAt();
      long delay = Math.max(0, timerAt - node.monotonic().nanos());
      timers.startSingleTimer(Wakeup.TIMER, new Wakeup(), Duration.ofNanos(delay));
    }
  }

  private Membership membership(long now) {
    return new Membership(node.id(), state.view(), state.suspects(now));
  }
}
