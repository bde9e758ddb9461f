package dev.troupe.coordination;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * A node's handle on the coordination service. Thread-safe.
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

  /** Pekko's scheduler rejects delays of more than 248 days. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(200);

  /**
   * Starts the service on this node. Call it once, from an actor that lives as long as the node. A
   * node that is listed in {@code troupe.replicated-log.voters} becomes a voter, and any other node
   * a client.
   *
   * <p>If the member's disk fails, the calling actor gets {@code Terminated}. Unless it handles
   * that signal it stops, and the node must exit too.
   *
   * @throws dev.troupe.core.settings.SettingsException if a setting is invalid; it names the key
   */
  public static Coordination start(ActorContext<?> context, NodeContext node) {
    var log = ReplicatedLogSettings.from(context.getSystem().settings().config(), GROUP);
    return start(context, node, log.founders().isVoter(node.id()));
  }

  /**
   * Starts the service like {@link #start(ActorContext, NodeContext)}.
   *
   * @param hasMember whether this node is, or may later become, a member of the group
   */
  public static Coordination start(ActorContext<?> context, NodeContext node, boolean hasMember) {
    Config config = context.getSystem().settings().config();
    return start(context, node, hasMember, config, group(CoordinationSettings.from(config)));
  }

  /** Starts the service with its own configuration and state machine. */
  @API(status = API.Status.INTERNAL)
  public static Coordination start(
      ActorContext<?> context,
      NodeContext node,
      boolean hasMember,
      Config config,
      StateGroup<?> agreed) {
    var log = ReplicatedLogSettings.from(config, GROUP);
    return start(context, node, hasMember, config, agreed.create(node, log, hasMember));
  }

  /** Starts the service with this client of the group. */
  @API(status = API.Status.INTERNAL)
  public static Coordination start(
      ActorContext<?> context,
      NodeContext node,
      boolean hasMember,
      Config config,
      Behavior<StateClient.Message> client) {
    var settings = CoordinationSettings.from(config);
    var log = ReplicatedLogSettings.from(config, GROUP);
    var group = context.spawn(client, GROUP);
    context.watch(group);
    var leases =
        context.spawn(
            LeaseHolder.create(node, group, settings.lease(), log.timing().drift()), "leases");
    context.watch(leases);
    if (hasMember) {
      StartupWarnings.smallHeap(settings, Runtime.getRuntime().maxMemory())
          .ifPresent(it -> context.getLog().warn(it));
    }
    StartupWarnings.leaseMajority(config, log.founders().isVoter(node.id()))
        .ifPresent(it -> context.getLog().warn(it));
    var started = new Coordination(context.getSystem(), node, group, leases, settings.patience());
    context.spawnAnonymous(
        Behaviors.supervise(started.selfTest()).onFailure(SupervisorStrategy.restart()));
    return started;
  }

  /** Acquires and releases a lease. {@link #of} completes only after that has worked. */
  private Behavior<LeaseHolder.News> selfTest() {
    return Behaviors.setup(
        context -> {
          leases.tell(new LeaseHolder.Subscribe(context.getSelf()));
          return Behaviors.receiveMessage(
              news -> {
                Started.in(system).complete(this);
                return Behaviors.stopped();
              });
        });
  }

  /** Returns the group's definition. */
  @API(status = API.Status.INTERNAL)
  public static StateGroup<CoordinationState> group(CoordinationSettings settings) {
    return new StateGroup<>(GROUP, CoordinationState.empty(settings), CoordinationState.CODEC);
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
   * @param patience the timeout, capped at 200 days; a query that is still waiting then gets {@code
   *     NotDone}
   */
  public <R> CompletionStage<Outcome<R>> ask(Ask<R> ask, Duration patience) {
    return StateGroup.ask(
        system, group, ask, patience.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : patience);
  }
}
