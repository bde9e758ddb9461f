package dev.troupe.transactions.twophase;

import com.typesafe.config.Config;
import dev.troupe.consensus.extension.RaftGroup;
import dev.troupe.consensus.extension.UnoperatedGroup;
import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.JournalOutages;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.Plugins;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Starts the group that records the decisions, unless a change of the settings would hide its log.
 *
 * <p>The cluster journal backs up and moves a group on {@code troupe.voters}, whose log is in the
 * embedded journal. A group with its own voters has its log in the default journal. A group that
 * started empty would abort branches of transactions that have committed.
 */
final class DecisionLog {
  private static final String ALL_GROUPS = "troupe.replicated-log.voters";
  private static final String ONE_GROUP =
      "troupe.replicated-log.groups." + TwoPhase.GROUP + ".voters";
  private static final int MAX_WAITING = 1000;

  private DecisionLog() {}

  /** Returns this node's client of the group. */
  static Behavior<StateClient.Message> client(ActorSystem<?> system, NodeContext node) {
    Config config = system.settings().config();
    boolean isVoter = RaftGroup.settings(system, TwoPhase.GROUP).founders().isVoter(node.id());
    if (RaftGroup.hasOwnVoters(config, TwoPhase.GROUP)) {
      var client = TwoPhase.decisions(node, config, isVoter);
      if (!isVoter || !JournalOutages.usesClusterJournal(config)) {
        return client;
      }
      UnoperatedGroup.register(system, node, TwoPhase.GROUP, /* isInBackup= */ true);
      String remedy = "Remove %s and %s".formatted(ALL_GROUPS, ONE_GROUP);
      return unlessMisplaced(Plugins.DEFAULT, Plugins.EMBEDDED, node, remedy, client);
    }
    var group = Decisions.group(TwoPhaseSettings.from(config));
    Behavior<StateClient.Message> client =
        Behaviors.setup(context -> forwarding(RaftGroup.start(system, group)));
    String journal = config.getString("pekko.persistence.journal.plugin");
    if (!isVoter || journal.equals(Plugins.EMBEDDED.journal())) {
      return client;
    }
    String remedy = "Set %s to the voters that %s had".formatted(ONE_GROUP, ALL_GROUPS);
    return unlessMisplaced(Plugins.EMBEDDED, Plugins.DEFAULT, node, remedy, client);
  }

  /** A voter that has its log does not wait for the other journal, which may have no quorum. */
  private static Behavior<StateClient.Message> unlessMisplaced(
      Plugins own,
      Plugins other,
      NodeContext node,
      String remedy,
      Behavior<StateClient.Message> client) {
    Behavior<StateClient.Message> refusing = Behaviors.setup(context -> refuse(context, remedy));
    return ifStoredIn(own, node, client, ifStoredIn(other, node, refusing, client));
  }

  private static Behavior<StateClient.Message> forwarding(ActorRef<StateClient.Message> client) {
    return Behaviors.receiveMessage(
        request -> {
          client.tell(request);
          return Behaviors.same();
        });
  }

  private static Behavior<StateClient.Message> ifStoredIn(
      Plugins plugins,
      NodeContext node,
      Behavior<StateClient.Message> then,
      Behavior<StateClient.Message> otherwise) {
    return Behaviors.withStash(
        MAX_WAITING,
        waiting ->
            Behaviors.setup(
                context -> {
                  var isFound = new CompletableFuture<Boolean>();
                  var search = context.spawnAnonymous(Search.create(plugins, node, isFound));
                  context.watch(search);
                  return Behaviors.receive(StateClient.Message.class)
                      .onAnyMessage(request -> hold(waiting, request))
                      .onSignal(ChildFailed.class, Actors::failWith)
                      .onSignal(
                          Terminated.class,
                          done -> waiting.unstashAll(isFound.join() ? then : otherwise))
                      .build();
                }));
  }

  private static Behavior<StateClient.Message> hold(
      StashBuffer<StateClient.Message> waiting, StateClient.Message request) {
    if (!waiting.isFull()) {
      waiting.stash(request);
    } else if (request instanceof StateClient.Asked<?> asked) {
      reject(asked);
    }
    return Behaviors.same();
  }

  private static <R> void reject(StateClient.Asked<R> asked) {
    asked.replyTo().tell(new Outcome.NotDone<>("two-phase commit is waiting for the journal"));
  }

  private static Behavior<StateClient.Message> refuse(ActorContext<?> context, String remedy) {
    Troupe.get(context.getSystem())
        .shutDown(
            "Two-phase commit has stored its decisions with other settings, and would start without them. "
                + remedy);
    return Behaviors.ignore();
  }

  /** Finds out whether a journal has this node's log, without reading it, and then stops. */
  private static final class Search extends EventSourcedBehavior<Boolean, Object, Boolean> {
    private final ActorContext<Boolean> context;
    private final Plugins plugins;
    private final CompletableFuture<Boolean> isFound;

    static Behavior<Boolean> create(
        Plugins plugins, NodeContext node, CompletableFuture<Boolean> isFound) {
      return Behaviors.setup(context -> new Search(context, plugins, node, isFound));
    }

    private Search(
        ActorContext<Boolean> context,
        Plugins plugins,
        NodeContext node,
        CompletableFuture<Boolean> isFound) {
      super(
          new Incarnation(TwoPhase.GROUP, 0).persistenceId(node.id().name()),
          SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(4), 0));
      this.context = context;
      this.plugins = plugins;
      this.isFound = isFound;
    }

    @Override
    public String journalPluginId() {
      return plugins.journal();
    }

    @Override
    public String snapshotPluginId() {
      return plugins.snapshots();
    }

    @Override
    public Recovery recovery() {
      return Recovery.disabled();
    }

    @Override
    public Boolean emptyState() {
      return false;
    }

    @Override
    public EventHandler<Boolean, Object> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public SignalHandler<Boolean> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              RecoveryCompleted.instance(),
              state -> context.getSelf().tell(lastSequenceNumber(context) > 0))
          .build();
    }

    @Override
    public CommandHandler<Boolean, Object, Boolean> commandHandler() {
      return (state, hasEvents) -> {
        isFound.complete(hasEvents);
        return Effect().stop();
      };
    }

    /** It receives one command, from itself. */
    @Override
    public Optional<Integer> stashCapacity() {
      return Optional.of(1);
    }
  }
}
