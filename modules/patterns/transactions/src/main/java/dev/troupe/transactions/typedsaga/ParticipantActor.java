package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.extension.JsonValues.UnreadableException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.typedsaga.ParticipantState.Action;
import dev.troupe.transactions.typedsaga.ParticipantState.Decided;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/**
 * The actor of a {@link SagaParticipant}. A parked saga can be resumed at any time, so its outcomes
 * are evicted only a whole window after its orchestrator has reported it finished.
 */
final class ParticipantActor extends PersistentActor<Wire, Decided, ParticipantState> {

  record Get(String key, ActorRef<Value> replyTo) implements Wire {}

  record Value(Optional<String> json) implements Wire {}

  private record Check(String saga) implements Wire {}

  private record Checked(String saga, boolean isFinished) implements Wire {}

  private record Evict(String saga) implements Wire {}

  private static final Action UNKNOWN =
      new Action(
          false,
          (facts, stored) -> {
            throw new UnreadableException("it has no such action");
          });

  private final ActorContext<Wire> context;
  private final TimerScheduler<Wire> timers;
  private final Placement placement;
  private final Map<String, Action> actions;
  private final Duration window;
  private final GroupCommit<Decided, ParticipantState> group;

  static Behavior<Wire> create(Placement placement, String name, Map<String, Action> actions) {
    var settings = SagaSettings.from(placement.system().settings().config());
    var id = PersistenceId.of("saga-participant", name);
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new ParticipantActor(id, context, timers, placement, actions, settings)));
  }

  private ParticipantActor(
      PersistenceId id,
      ActorContext<Wire> context,
      TimerScheduler<Wire> timers,
      Placement placement,
      Map<String, Action> actions,
      SagaSettings settings) {
    super(id, context, settings.snapshotEvery());
    this.context = context;
    this.timers = timers;
    this.placement = placement;
    this.actions = actions;
    this.window = settings.sessions().window();
    this.group = new GroupCommit<>(context, Effect(), ParticipantState::apply);
  }

  @Override
  public ParticipantState emptyState() {
    return new ParticipantState(new TreeMap<>(), new TreeMap<>());
  }

  @Override
  protected long size(ParticipantState state) {
    return state.size();
  }

  @Override
  protected EventHandler<ParticipantState, Decided> applyEvent() {
    return group.eventHandler();
  }

  @Override
  protected SignalHandlerBuilder<ParticipantState> onSignals(
      SignalHandlerBuilder<ParticipantState> signals) {
    var random = Troupe.get(context.getSystem()).node().random(persistenceId().id());
    return signals.onSignal(
        RecoveryCompleted.instance(),
        state -> {
          for (String saga : state.outcomes().keySet()) { // with jitter, to avoid a burst
            var delay = Duration.ofMillis(random.nextLong(window.toMillis()));
            timers.startSingleTimer(saga, new Check(saga), delay);
          }
        });
  }

  @Override
  public CommandHandler<Wire, Decided, ParticipantState> commandHandler() {
    return group.commandHandler(this::handle);
  }

  private Effect<Decided, ParticipantState> handle(ParticipantState state, Wire message) {
    switch (message) {
      case Perform request -> {
        timers.startSingleTimer(request.saga(), new Check(request.saga()), window);
        return perform(state, request);
      }
      case Get(var key, var replyTo) -> {
        return Effect()
            .reply(replyTo, new Value(Optional.ofNullable(key).map(state.values()::get)));
      }
      case Check(var saga) ->
          context.pipeToSelf(
              isFinished(saga), (is, failure) -> new Checked(saga, failure == null && is));
      case Checked(var saga, var isFinished) ->
          timers.startSingleTimer(saga, isFinished ? new Evict(saga) : new Check(saga), window);
      // Not persisted: outcomes that a replay restores are evicted again.
      case Evict(var saga) -> state.outcomes().remove(saga);
      default -> {
        return Effect().unhandled();
      }
    }
    return Effect().none();
  }

  /** Without a reply the orchestrator retries, and may then reach a build that can decide. */
  private Effect<Decided, ParticipantState> perform(ParticipantState state, Perform request) {
    try {
      var event = state.decide(request, actions.getOrDefault(request.what(), UNKNOWN));
      var reply = state.reply(request, event); // now, because the batch may evict the saga
      return Effect().persist(event.stream().toList()).thenReply(request.replyTo(), now -> reply);
    } catch (UnreadableException e) {
      var trace = Troupe.get(context.getSystem()).node().trace();
      String name = persistenceId().entityId();
      trace.emit(
          "step-unreadable",
          "participant",
          name,
          "action",
          request.what(),
          "reason",
          e.getMessage());
      return Effect().none();
    }
  }

  /** An id reads {@code DEFINITION:KEY/1}, with no definition for an action outside a saga. */
  private CompletionStage<Boolean> isFinished(String saga) {
    String definition = saga.split(":", 2)[0];
    var id = RequestKey.of(saga.replaceFirst("/1$", ""));
    return placement
        .<Saga.Command>find("saga-" + definition)
        .map(actor -> Sagas.find(new Resender<>(context.getSystem(), actor), id))
        .map(found -> found.thenApply(it -> it.isEmpty() || it.get().status().ended()))
        .orElseGet(() -> CompletableFuture.completedStage(definition.isEmpty()));
  }
}
