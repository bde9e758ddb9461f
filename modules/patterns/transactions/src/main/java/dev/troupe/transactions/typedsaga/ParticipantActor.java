package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues.UnreadableException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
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
import java.util.concurrent.ConcurrentSkipListMap;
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
final class ParticipantActor extends PersistentActor<Object, Decided, ParticipantState> {

  record Get(String key, ActorRef<Value> replyTo) implements Wire {}

  record Value(Optional<String> json) implements Wire {}

  private record Check(String saga) {}

  private record Checked(String saga, boolean isFinished) {}

  private record Evict(String saga) {}

  private final ActorContext<Object> context;
  private final TimerScheduler<Object> timers;
  private final Placement placement;
  private final Map<String, Action> actions;
  private final Duration window;
  private final Evaluator evaluator;
  private final Failures failures;
  private final GroupCommit<Decided, ParticipantState> group;

  static Behavior<Object> create(Placement placement, String name, Map<String, Action> actions) {
    var settings = SagaSettings.from(placement.system().settings().config());
    var id = PersistenceId.of("saga-participant", name);
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new ParticipantActor(id, context, timers, placement, actions, settings)));
  }

  private ParticipantActor(
      PersistenceId id,
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      Placement placement,
      Map<String, Action> actions,
      SagaSettings settings) {
    super(id, context, settings.snapshotEvery());
    this.context = context;
    this.timers = timers;
    this.placement = placement;
    this.actions = actions;
    this.evaluator =
        new Evaluator(
            context,
            timers,
            (it, states) -> actions.get(it.what()).change().apply(it.facts(), states));
    this.failures = new Failures(context.getSystem(), id.entityId());
    this.window = settings.sessions().window();
    this.group = new GroupCommit<>(context, Effect(), ParticipantState::apply);
  }

  @Override
  public ParticipantState emptyState() {
    return new ParticipantState(new ConcurrentSkipListMap<>(), new TreeMap<>());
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
  public CommandHandler<Object, Decided, ParticipantState> commandHandler() {
    return group.commandHandler(this::handle);
  }

  private Effect<Decided, ParticipantState> handle(ParticipantState state, Object message) {
    switch (message) {
      case Perform request -> {
        return perform(state, request);
      }
      case Evaluator.Message it -> evaluator.receive(it, state.values());
      case Evaluator.Result it -> {
        return evaluator.accept(it, state.values()) ? evaluated(state, it) : Effect().none();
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
      // An action that hangs needs the tombstone of its compensation when it returns.
      case Evict(var saga) when evaluator.hasPending(saga) ->
          timers.startSingleTimer(saga, new Evict(saga), window);
      // Not persisted: outcomes that a replay restores are evicted again.
      case Evict(var saga) -> state.outcomes().remove(saga);
      default -> {
        return Effect().unhandled();
      }
    }
    return Effect().none();
  }

  private Effect<Decided, ParticipantState> perform(ParticipantState state, Perform request) {
    Action action = actions.get(request.what());
    if (action == null) {
      failures.unreadable(request, "it has no such action");
    } else if (state.needsFunction(request, action)) {
      evaluator.submit(request);
    } else {
      return decide(state, request, action);
    }
    return Effect().none();
  }

  private Effect<Decided, ParticipantState> evaluated(
      ParticipantState state, Evaluator.Result result) {
    Perform request = result.request();
    var failure = result.change().handle((change, e) -> Callbacks.cause(e)).getNow(null);
    var action =
        new Action(
            actions.get(request.what()).compensates(),
            (facts, stored) -> result.change().getNow(null));
    try {
      var effect = decide(state, request, action);
      if (failure != null && !RetryPolicy.isFinal(failure)) {
        failures.log(request, failure);
      }
      return effect;
    } catch (UnreadableException e) {
      failures.unreadable(request, e.getMessage());
    } catch (RejectedException e) {
      failures.failed(request, e);
    }
    return Effect().none();
  }

  private Effect<Decided, ParticipantState> decide(
      ParticipantState state, Perform request, Action action) {
    var event = state.decide(request, action);
    var reply = state.reply(request, event); // now, because the batch may evict the saga
    timers.startSingleTimer(request.saga(), new Check(request.saga()), window);
    return Effect().persist(event.stream().toList()).thenReply(request.replyTo(), now -> reply);
  }

  private CompletionStage<Boolean> isFinished(String saga) {
    String definition = Failures.definitionOf(saga);
    if (definition.isEmpty()) {
      return CompletableFuture.completedStage(true);
    }
    var id = RequestKey.of(saga.replaceFirst("/1$", ""));
    return Resender.call(
            placement,
            "saga-" + definition,
            actor ->
                actor.<Saga.GetReply>askOnce(
                    it -> new Saga.Get(id, it),
                    () -> new UnavailableException("No reply about " + saga)))
        .thenApply(reply -> !(reply instanceof Saga.Standing it) || it.status().ended());
  }
}
