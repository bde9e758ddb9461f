package dev.troupe.coordination;

import com.typesafe.config.Config;
import dev.troupe.consensus.extension.RaftGroup;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;
import org.slf4j.Logger;

/**
 * A node's handle on the coordination service. Thread-safe.
 *
 * <p>{@code Coordination.start(context, node)} starts the service without the extension: as
 * children of your actor, on the default journal, with the voters in {@code
 * troupe.replicated-log.voters}. A node runs the service once. The first of the two to be called
 * starts it and the other shares it, so keep that order fixed if your default journal is not {@code
 * troupe.journal}.
 *
 * @param node the node that it runs on
 * @param group the group's client, which accepts {@link StateClient.Asked}
 * @param leases the node's lease holder, which accepts {@link LeaseHolder.Subscribe}
 * @param patience the default timeout of {@link #ask}
 */
public record Coordination(
    ActorSystem<?> system,
    NodeContext node,
    ActorRef<StateClient.Message> group,
    ActorRef<LeaseHolder.Message> leases,
    Duration patience) {

  /** The name of the Raft group. */
  public static final String GROUP = "coordination";

  /**
   * Starts the service on this node. Call it once, from an actor that lives as long as the node. A
   * node that is listed in {@code troupe.replicated-log.voters} becomes a voter, and any other node
   * a client. If {@code CoordinationService} has started the service already, this returns it.
   *
   * <p>If the member's disk fails, the calling actor gets {@code Terminated}. Unless it handles
   * that signal it stops, and the node must exit too.
   *
   * @throws dev.troupe.core.settings.SettingsException if a setting is invalid; it names the key
   */
  public static Coordination start(ActorContext<?> context, NodeContext node) {
    var log = settings(context.getSystem(), context.getSystem().settings().config());
    return start(context, node, log.founders().isVoter(node.id()));
  }

  /**
   * Starts the service like {@link #start(ActorContext, NodeContext)}.
   *
   * @param hasMember whether this node is, or may later become, a member of the group
   */
  public static Coordination start(ActorContext<?> context, NodeContext node, boolean hasMember) {
    Config config = context.getSystem().settings().config();

    var started = Started.in(context.getSystem());
    synchronized (started) {
      if (!started.isShared) {
        var settings = CoordinationSettings.from(config);
        var log = ReplicatedLogSettings.from(config, GROUP);
        var group =
            context.spawn(
                group(settings).create(node, log, hasMember), GROUP, OwnThreads.DISPATCHER);
        var leases =
            context.spawn(
                LeaseHolder.create(node, group, settings.lease(), log.timing().drift()),
                "leases",
                OwnThreads.DISPATCHER);
        started.running =
            new Coordination(context.getSystem(), node, group, leases, settings.patience());
        started.running.warn(context.getLog(), config, hasMember, log);
        context.spawnAnonymous(started.running.selfTest());
      } else if (!started.running.node.id().equals(node.id())) {
        throw new IllegalStateException(
            "CoordinationService has already started this node as '%s', not '%s': set troupe.node-name"
                .formatted(started.running.node.id(), node.id()));
      }
      context.watch(started.running.group);
      context.watch(started.running.leases);
      return started.running;
    }
  }

  /** Returns the service that runs on this node, and starts it if there is none. */
  @API(status = API.Status.INTERNAL)
  public static Coordination shared(ActorSystem<?> system) {
    var started = Started.in(system);
    synchronized (started) {
      if (started.running == null) {
        Config config = system.settings().config();
        var settings = CoordinationSettings.from(config);
        var log = RaftGroup.settings(system, GROUP);
        var troupe = Troupe.get(system);
        var node = troupe.node();
        var group = RaftGroup.start(system, group(settings));
        var holder = LeaseHolder.create(node, group, settings.lease(), log.timing().drift());
        var leases = troupe.spawnEssential(holder, "leases", OwnThreads.DISPATCHER);
        started.running = new Coordination(system, node, group, leases, settings.patience());
        started.isShared = true;
        started.running.warn(system.log(), config, log.founders().isVoter(node.id()), log);
        system.systemActorOf(started.running.selfTest(), "troupe-lease-test", Props.empty());
      }
      return started.running;
    }
  }

  private static ReplicatedLogSettings settings(ActorSystem<?> system, Config config) {
    return Started.in(system).isShared
        ? RaftGroup.settings(system, GROUP)
        : ReplicatedLogSettings.from(config, GROUP);
  }

  private void warn(Logger logger, Config config, boolean hasMember, ReplicatedLogSettings log) {
    if (hasMember) {
      StartupWarnings.smallHeap(CoordinationSettings.from(config), Runtime.getRuntime().maxMemory())
          .ifPresent(logger::warn);
    }
    StartupWarnings.leaseMajority(config, log.founders().isVoter(node.id()))
        .ifPresent(logger::warn);
  }

  /** Acquires and releases a lease. {@link #of} completes only after that has worked. */
  private Behavior<LeaseHolder.News> selfTest() {
    Behavior<LeaseHolder.News> test =
        Behaviors.setup(
            context -> {
              leases.tell(new LeaseHolder.Subscribe(context.getSelf()));
              return Behaviors.receiveMessage(
                  news -> {
                    Started.in(system).complete(this);
                    return Behaviors.stopped();
                  });
            });
    return Behaviors.supervise(test).onFailure(SupervisorStrategy.restart());
  }

  /** Returns the group's definition. */
  @API(status = API.Status.INTERNAL)
  public static StateGroup<CoordinationState> group(CoordinationSettings settings) {
    return new StateGroup<>(GROUP, CoordinationState.empty(settings), new CoordinationForm());
  }

  /** Returns the service of an actor system, once it has started and has been granted a lease. */
  public static CompletionStage<Coordination> of(ActorSystem<?> system) {
    return Started.in(system).minimalCompletionStage();
  }

  /** Sends a request to the group with the default timeout. The stage never fails. */
  public <R> CompletionStage<Outcome<R>> ask(Ask<R> ask) {
    return ask(ask, patience);
  }

  /**
   * Sends a request to the group. The stage never fails.
   *
   * @param timeout the timeout, capped at 200 days; a query that is still waiting then gets {@code
   *     NotDone}
   */
  public <R> CompletionStage<Outcome<R>> ask(Ask<R> ask, Duration timeout) {
    return StateGroup.ask(system, group, ask, Actors.capped(timeout));
  }
}
