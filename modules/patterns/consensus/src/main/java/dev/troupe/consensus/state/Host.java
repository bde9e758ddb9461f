package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.state.StateGroup.Hosting;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.live.transport.RaftStream;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Starts the actors of one group on this node.
 *
 * @param context that of the group's client, which is the parent of the others
 */
@API(status = API.Status.INTERNAL)
public record Host<S extends ReplicatedState<S>>(
    ActorContext<StateClient.Message> context,
    NodeContext node,
    StateGroup<S> group,
    ReplicatedLogSettings settings) {

  /** Returns a client that contacts this node's member, or else the initial voters. */
  Behavior<StateClient.Message> fixed(Optional<Hosting> hosting) {
    var member = hosting.map(this::member);
    var forwarder =
        spawn(
            Forwarder.createWithFailover(node, group.name(), member, settings),
            onRaftStream("forwarder"));
    var contacts = member.isPresent() ? List.of(node.id()) : settings.founders().all();
    var keepers = node.discovery().peers(StateKeeper.key(group.name())).inTurn(contacts);
    node.discovery().announce(StateGroup.key(group.name()), context.getSelf());
    return Behaviors.withTimers(
        timers -> new StateClient(this, timers, forwarder, member, keepers));
  }

  /** Returns a client that follows changes of the group's members. */
  Behavior<StateClient.Message> following(
      Supplier<List<NodeId>> candidates, Optional<Hosting> hosting) {
    String name = group.name();
    var standby = new Standby(node, name, settings.founders().all(), candidates);
    var member = hosting.map(this::member);
    var client = context.getSelf();
    spawn(standby.poller(member, () -> client.tell(new StateClient.ContactLost())), "poller");
    var keepers = node.discovery().peers(StateKeeper.key(name)).inTurnOf(standby::contacts);
    node.discovery().announce(StateGroup.key(name), client);
    var forwarder =
        spawn(
            Forwarder.createFollowing(node, name, standby::contacts, settings),
            onRaftStream("forwarder"));
    // Its member may not be in the group, so no request skips the forwarder.
    return Behaviors.withTimers(
        timers -> new StateClient(this, timers, forwarder, Optional.empty(), keepers));
  }

  private ActorRef<Command> member(Hosting hosting) {
    var machine = machine(hosting);
    var limits = group.empty().foundingLimits();
    var limited = limits.isEmpty() ? settings : settings.withLimits(limits);
    return spawn(
        Replicator.create(
            node,
            group.name(),
            () -> machine,
            limited,
            hosting.plugins(),
            hosting.incarnation(),
            hosting.heartbeats()),
        onRaftStream("member"));
  }

  private StateMachine machine(Hosting hosting) {
    if (group.form() instanceof StateGroup.OwnMachine<S> own) {
      return own.machine(this, hosting);
    }
    return new PublishingMachine<>(this, hosting);
  }

  /** Starts the actor that holds waiting queries. */
  ActorRef<StateKeeper.Message> startKeeper(Hosting hosting) {
    return spawn(StateKeeper.create(node, group, hosting.letsFollowersLag()), "waiting");
  }

  /** If a child stops, the client stops and passes the cause on, so Pekko need not log it too. */
  private <M> ActorRef<M> spawn(Behavior<M> part, String name) {
    var silent = SupervisorStrategy.stop().withLoggingEnabled(false);
    return Actors.spawnWatched(
        context, Behaviors.supervise(part).onFailure(silent), name, OwnThreads.DISPATCHER);
  }

  private String onRaftStream(String name) {
    return RaftStream.actorName(context.getSystem(), name);
  }
}
