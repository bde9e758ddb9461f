package dev.troupe.membership.heartbeat;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import dev.troupe.membership.health.Health;
import dev.troupe.membership.health.HealthState;
import dev.troupe.membership.health.Level;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.Heartbeat.Command;
import dev.troupe.membership.heartbeat.Heartbeat.Describe;
import dev.troupe.membership.heartbeat.Heartbeat.GetView;
import dev.troupe.membership.heartbeat.Heartbeat.Metadata;
import dev.troupe.membership.heartbeat.Heartbeat.News;
import dev.troupe.membership.heartbeat.Heartbeat.Subscribe;
import dev.troupe.membership.heartbeat.Heartbeat.Unsubscribe;
import dev.troupe.membership.heartbeat.Heartbeat.Wakeup;
import dev.troupe.membership.live.StartedActors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The heartbeat actor. It sends this node's heartbeats and monitors its peers. */
public final class HeartbeatKeeper {

  private final NodeContext node;
  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final RandomGenerator random;
  private final Peers<Command> peers;
  private final List<ActorRef<News>> subscribers = new ArrayList<>();
  private final HeartbeatState state;

  /**
   * Creates the actor, which announces itself under {@link Heartbeat#KEY}.
   *
   * @param incarnation at least 1, and different at each start, such as the start time. If a peer
   *     knows a higher one, the actor raises its own above that
   * @throws IllegalArgumentException if the node is not among the configured nodes, or the
   *     incarnation is below 1
   */
  public static Behavior<Command> create(
      NodeContext node, HeartbeatSettings settings, long incarnation, Metadata metadata) {
    return create(node, settings, incarnation, metadata, HealthState::new);
  }

  /**
   * Creates the actor with a custom failure detector.
   *
   * @param health creates the detector
   * @throws IllegalArgumentException if the node is not among the configured nodes, or the
   *     incarnation is below 1
   */
  public static Behavior<Command> create(
      NodeContext node,
      HeartbeatSettings settings,
      long incarnation,
      Metadata metadata,
      Health.Start health) {
    if (incarnation < 1) {
      throw new IllegalArgumentException(
          "incarnation %d of %s: use 1 or more, and increase it at each start"
              .formatted(incarnation, node.id()));
    }
    settings.neighbours(node.id()); // fails here for an unknown node
    return Actors.withTimers(
        (context, timers) -> {
          long now = node.monotonic().nanos();
          var state = new HeartbeatState(node.id(), settings, incarnation, metadata, health, now);
          return new HeartbeatKeeper(node, state, context, timers).start();
        });
  }

  private HeartbeatKeeper(
      NodeContext node,
      HeartbeatState state,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    this.node = node;
    this.state = state;
    this.context = context;
    this.timers = timers;
    this.random = node.random("heartbeat");
    this.peers = node.discovery().peers(Heartbeat.KEY);
  }

  private Behavior<Command> start() {
    node.discovery().announce(Heartbeat.KEY, context.getSelf());
    sleep();
    var started = StartedActors.of(context.getSystem());
    started.add(Heartbeat.KEY, context.getSelf());
    return Behaviors.receive(Command.class)
        .onAnyMessage(this::receive)
        .onSignal(
            PostStop.class,
            stopped -> {
              started.remove(Heartbeat.KEY, context.getSelf());
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Command> receive(Command command) {
    long now = node.monotonic().nanos();
    switch (command) {
      case Wakeup wakeup -> {
        enact(state.wakeup(now, random));
        sleep();
      }
      case Beat beat -> {
        node.trace().measure("heartbeat-received", "peer", beat.from().name());
        enact(state.receive(beat, now));
      }
      case Describe(var metadata) -> state.describe(metadata);
      case Subscribe(var subscriber) -> {
        subscribers.add(subscriber);
        context.watchWith(subscriber, new Unsubscribe(subscriber));
        state.introduction(now).forEach(subscriber::tell);
      }
      case Unsubscribe(var subscriber) -> subscribers.remove(subscriber);
      case GetView(var replyTo) -> replyTo.tell(state.view(now));
      case Heartbeat.GetPhi(var peer, var replyTo) -> replyTo.tell(phi(peer, now));
    }
    return Behaviors.same();
  }

  private Heartbeat.Phi phi(String peer, long now) {
    var known = state.view(now).peers().stream().filter(it -> it.peer().name().equals(peer));
    var view = known.findAny();
    return new Heartbeat.Phi(
        peer,
        view.isPresent(),
        view.filter(it -> it.incarnation() > 0).map(it -> it.standing().phi()));
  }

  private void enact(List<Decision> decisions) {
    for (Decision decision : decisions) {
      if (decision instanceof Decision.Tell(Heartbeat.LevelChanged it)) {
        int healthy = it.to() == Level.HEALTHY ? 1 : 0;
        node.trace().measure("peer-status", "peer", it.peer().name(), "healthy", healthy);
      }
      switch (decision) {
        case Decision.Send(var to, var beat) -> peers.tell(to, beat);
        case Decision.Tell(var news) -> subscribers.forEach(each -> each.tell(news));
        case Decision.Report(var what, var details) -> node.trace().emit(what, details);
      }
    }
  }

  private void sleep() {
    long delay = Math.max(0, state.wakeAt() - node.monotonic().nanos());
    timers.startSingleTimer(Wakeup.TIMER, new Wakeup(), Duration.ofNanos(delay));
  }
}
