package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.SharedHeartbeats;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * The definition of a group that replicates a {@link ReplicatedState}.
 *
 * @param name the group's name
 * @param empty the initial state
 */
public record StateGroup<S extends ReplicatedState<S>>(String name, S empty, StateForm<S> form) {

  /**
   * How this node runs its member.
   *
   * @param allowsBootstrap see {@link
   *     dev.troupe.consensus.replicatedlog.StateMachine#allowsBootstrap}
   * @param heartbeats empty if a leader sends its heartbeats by itself
   * @param spareLag see {@link StateMachine#spareLag}
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public record Hosting(
      Replicator.Plugins plugins,
      BooleanSupplier allowsBootstrap,
      CompletableFuture<Incarnation> incarnation,
      Optional<ActorRef<SharedHeartbeats.Message>> heartbeats,
      Duration spareLag) {

    /** Hosts a group that the cluster journal does not operate, on the system's default plugins. */
    public static Hosting standard(String group) {
      return new Hosting(
          new Replicator.Plugins("", ""),
          () -> true,
          Incarnation.first(group),
          Optional.empty(),
          Duration.ZERO);
    }

    public Hosting withSpareLag(Duration lag) {
      return new Hosting(plugins, allowsBootstrap, incarnation, heartbeats, lag);
    }

    /** Whether followers get entries and commits at once only if they need them. */
    boolean letsFollowersLag() {
      return spareLag.isPositive();
    }
  }

  /**
   * A format that needs more than a {@link TypedMachine}.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public interface OwnMachine<S extends ReplicatedState<S>> extends StateForm<S> {
    /** Creates the state machine of this node's member, and starts the actors that it needs. */
    StateMachine machine(Host<S> host, Hosting hosting);
  }

  /** Returns the key under which a node discovers its own client of the group. */
  public static ProtocolKey<StateClient.Message> key(String name) {
    return new ProtocolKey<>("client-of-" + name, StateClient.Message.class);
  }

  /**
   * Creates this node's client of the group, which takes {@link StateClient.Asked} requests. On a
   * voter or learner it also starts the member. If the member's disk fails, the actor stops. Watch
   * it, and stop the node when it terminates.
   *
   * @param hasMember whether this node is, or may become, a member
   */
  public Behavior<StateClient.Message> create(
      NodeContext node, ReplicatedLogSettings settings, boolean hasMember) {
    var hosting = Optional.of(Hosting.standard(name)).filter(it -> hasMember);
    return create(node, settings, hosting);
  }

  /** Creates a client and, if a hosting is given, a member. */
  @API(status = API.Status.INTERNAL)
  public Behavior<StateClient.Message> create(
      NodeContext node, ReplicatedLogSettings settings, Optional<Hosting> hosting) {
    return Behaviors.setup(context -> new Host<>(context, node, this, settings).fixed(hosting));
  }

  /**
   * Like {@link #create}, for a node that may be added to the group and removed from it while it
   * runs. It always starts the member, and contacts other nodes while that is not in the group.
   *
   * @param candidates the nodes besides the initial voters that may have become members
   */
  @API(status = API.Status.INTERNAL)
  public Behavior<StateClient.Message> createStandby(
      NodeContext node, ReplicatedLogSettings settings, List<NodeId> candidates) {

    return createStandby(node, settings, () -> candidates, Optional.of(Hosting.standard(name)));
  }

  /**
   * Creates a client that follows changes of the group's members.
   *
   * @param hosting empty if this node runs no member
   */
  @API(status = API.Status.INTERNAL)
  public Behavior<StateClient.Message> createStandby(
      NodeContext node,
      ReplicatedLogSettings settings,
      Supplier<List<NodeId>> candidates,
      Optional<Hosting> hosting) {
    return Behaviors.setup(
        context -> new Host<>(context, node, this, settings).following(candidates, hosting));
  }

  /**
   * Returns an adapter through which an actor receives the outcomes of one type of request.
   *
   * @param heard converts an outcome to a message of the actor
   */
  @SuppressWarnings({"unchecked", "rawtypes"}) // a class literal has no type parameters
  public static <M, R> ActorRef<Outcome<R>> answers(
      ActorContext<M> context, Function<Outcome<R>, M> heard) {
    return (ActorRef) context.messageAdapter(Outcome.class, it -> heard.apply((Outcome<R>) it));
  }

  /**
   * Sends a request from outside an actor.
   *
   * @param client this node's client of the group
   * @param timeout the timeout of the request
   * @return the outcome. The stage never fails: a timeout is also an outcome
   */
  public static <R> CompletionStage<Outcome<R>> ask(
      ActorSystem<?> system, ActorRef<StateClient.Message> client, Ask<R> ask, Duration timeout) {
    return ask(system, client, ask, timeout, Props.empty());
  }

  /**
   * Sends a request that must not wait behind the application. It completes on {@link OwnThreads}.
   */
  @API(status = API.Status.INTERNAL)
  public static <R> CompletionStage<Outcome<R>> askOnOwnThreads(
      ActorSystem<?> system, ActorRef<StateClient.Message> client, Ask<R> ask, Duration timeout) {
    return ask(system, client, ask, timeout, OwnThreads.DISPATCHER);
  }

  private static <R> CompletionStage<Outcome<R>> ask(
      ActorSystem<?> system,
      ActorRef<StateClient.Message> client,
      Ask<R> ask,
      Duration timeout,
      Props dispatcher) {
    CompletionStage<Outcome<R>> outcome =
        Asks.get(system)
            .ask(
                client,
                replyTo -> new StateClient.Asked<>(ask, timeout, replyTo),
                timeout.plus(OpenCalls.MARGIN),
                dispatcher);
    return outcome.exceptionally(silence -> new Unknown<>(OpenCalls.NO_ANSWER));
  }
}
