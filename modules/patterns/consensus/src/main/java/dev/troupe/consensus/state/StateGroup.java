package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.consensus.state.TypedMachine.Changed;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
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

  private static final Replicator.Plugins DEFAULT_PLUGINS = new Replicator.Plugins("", "");

  /**
   * How this node runs its member.
   *
   * @param allowsBootstrap see {@link
   *     dev.troupe.consensus.replicatedlog.StateMachine#allowsBootstrap}
   */
  @API(status = API.Status.INTERNAL)
  public record Hosting(
      Replicator.Plugins plugins,
      BooleanSupplier allowsBootstrap,
      CompletableFuture<Incarnation> incarnation) {

    /** Hosts a group that the cluster journal does not operate. */
    public Hosting(Replicator.Plugins plugins, String group) {
      this(plugins, () -> true, Incarnation.first(group));
    }
  }

  /** A format that needs more than a {@link TypedMachine}, and has no waiting queries. */
  @API(status = API.Status.INTERNAL)
  public interface OwnMachine<S extends ReplicatedState<S>> extends StateForm<S> {
    /** Creates the state machine of this node's member, and starts the actors that it needs. */
    StateMachine machine(
        ActorContext<?> parent,
        NodeContext node,
        StateGroup<S> group,
        ReplicatedLogSettings settings,
        BooleanSupplier allowsBootstrap);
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
    return create(
        node,
        settings,
        hasMember ? Optional.of(new Hosting(DEFAULT_PLUGINS, name)) : Optional.empty());
  }

  /** Creates a client and, if a hosting is given, a member. */
  @API(status = API.Status.INTERNAL)
  public Behavior<StateClient.Message> create(
      NodeContext node, ReplicatedLogSettings settings, Optional<Hosting> hosting) {
    return Behaviors.setup(
        context -> {
          Optional<ActorRef<Command>> member =
              hosting.map(it -> member(context, node, settings, it));
          var client =
              StateClient.create(
                  node,
                  name,
                  form,
                  forwarder(context, node, settings, member),
                  member,
                  keepers(node, settings, member.isPresent()),
                  settings);
          node.discovery().announce(key(name), context.getSelf());
          return client;
        });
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
    var hosting = new Hosting(DEFAULT_PLUGINS, name);
    return createStandby(node, settings, () -> candidates, Optional.of(hosting));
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
        context -> {
          var standby = new Standby(node, name, settings.founders().all(), candidates);
          var member = hosting.map(it -> member(context, node, settings, it));
          ActorRef<StateClient.Message> client = context.getSelf();
          spawn(
              context,
              standby.poller(member, () -> client.tell(new StateClient.ContactLost())),
              "poller");
          var forwarder = Forwarder.createFollowing(node, name, standby::contacts, settings);
          var keepers = node.discovery().peers(StateKeeper.key(name)).inTurnOf(standby::contacts);
          node.discovery().announce(key(name), context.getSelf());
          return StateClient.create(
              node,
              name,
              form,
              spawn(context, forwarder, "forwarder"),
              Optional.empty(), // its member may not be in the group
              keepers,
              settings);
        });
  }

  private ActorRef<Command> member(
      ActorContext<?> context, NodeContext node, ReplicatedLogSettings settings, Hosting hosting) {
    var machine = machine(context, node, settings, hosting.allowsBootstrap());
    var limits = empty.foundingLimits();
    return spawn(
        context,
        Replicator.create(
            node,
            name,
            () -> machine,
            limits.isEmpty() ? settings : settings.withLimits(limits),
            hosting.plugins(),
            hosting.incarnation()),
        "member");
  }

  private StateMachine machine(
      ActorContext<?> context,
      NodeContext node,
      ReplicatedLogSettings settings,
      BooleanSupplier allowsBootstrap) {
    if (form instanceof OwnMachine<S> own) {
      return own.machine(context, node, this, settings, allowsBootstrap);
    }
    var keeper = spawn(context, StateKeeper.create(node, name, empty, form), "waiting");
    Consumer<Changed<S>> observer = changed -> keeper.tell(StateKeeper.news(changed));
    return new TypedMachine<>(this, node.trace(), observer) {
      @Override
      public boolean allowsBootstrap() {
        return allowsBootstrap.getAsBoolean();
      }
    };
  }

  private ActorRef<Request> forwarder(
      ActorContext<?> context,
      NodeContext node,
      ReplicatedLogSettings settings,
      Optional<ActorRef<Command>> member) {
    return spawn(context, Forwarder.createWithFailover(node, name, member, settings), "forwarder");
  }

  /** If a child stops, the client stops and passes the cause on, so Pekko need not log it too. */
  private static <M> ActorRef<M> spawn(ActorContext<?> context, Behavior<M> part, String name) {
    var silent = SupervisorStrategy.stop().withLoggingEnabled(false);
    ActorRef<M> actor = context.spawn(Behaviors.supervise(part).onFailure(silent), name);
    context.watch(actor);
    return actor;
  }

  private Supplier<Optional<ActorRef<StateKeeper.Message>>> keepers(
      NodeContext node, ReplicatedLogSettings settings, boolean hasMember) {
    var keepers = node.discovery().peers(StateKeeper.key(name));
    return keepers.inTurn(hasMember ? List.of(node.id()) : settings.founders().all());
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
    CompletionStage<Outcome<R>> outcome =
        Asks.get(system)
            .ask(
                client,
                replyTo -> new StateClient.Asked<>(ask, timeout, replyTo),
                timeout.plusSeconds(5));
    return outcome.exceptionally(silence -> new Unknown<>("this node did not answer in time"));
  }
}
