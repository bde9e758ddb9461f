package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.core.settings.Keys;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import dev.troupe.transactions.passivation.RowsFormat;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.StartTime;
import dev.troupe.transactions.typedsaga.ParticipantProtocol.Pin;
import dev.troupe.transactions.typedsaga.ParticipantProtocol.Seal;
import dev.troupe.transactions.typedsaga.ParticipantProtocol.ToPartition;
import dev.troupe.transactions.typedsaga.ParticipantState.Action;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/** One partition of a {@link SagaParticipant}; see {@link ParticipantProtocol}. */
final class ParticipantActor extends PersistentActor<Object, Wire, PartitionState> {

  record Get(String key, ActorRef<Value> replyTo) implements Wire {}

  record Value(Optional<String> json) implements Wire {}

  record Drain(Runnable drained) {}

  private record Continue(Continuation<PartitionState> next) {}

  private static final Duration DRAIN_POLL = Duration.ofMillis(10);

  private final ActorContext<Object> context;
  private final TimerScheduler<Object> timers;
  private final SpreadParticipant participant;
  private final boolean isOriginal;
  private final PendingChanges changes;
  private final Failures failures;
  private final OutcomeExpiry expiry;
  private final ItemStore<PartitionState> passivation;
  private final GroupCommit<Wire, PartitionState> group;

  /** False once the original partition is known to be split and to have none. */
  private boolean mayInheritValues = true;

  private boolean mayInheritOutcomes = true;

  static Behavior<Object> create(SpreadParticipant participant, int partition) {
    var settings = SagaSettings.from(participant.placement().system().settings().config());
    return Actors.withTimers(
        (context, timers) ->
            new ParticipantActor(context, timers, participant, partition, settings));
  }

  private ParticipantActor(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      SpreadParticipant participant,
      int partition,
      SagaSettings settings) {
    super(id(participant.name(), partition), context, settings.snapshotEvery());
    this.context = context;
    this.timers = timers;
    this.participant = participant;
    this.isOriginal = partition == ParticipantProtocol.ORIGINAL;
    this.changes = new PendingChanges(context.getSelf().narrow(), participant.calls());
    this.failures = participant.failures();
    this.expiry =
        new OutcomeExpiry(
            context,
            timers,
            participant,
            changes,
            settings.sessions().window(),
            new Keys(context.getSystem().settings().config())
                .idempotencyTtl("troupe.saga.sessions.window", Duration.ZERO),
            !isOriginal);
    this.passivation =
        new ItemStore<>(
            this, context, timers, Effect(), expiry, Continue::new, participant.maxResident());
    this.group =
        new GroupCommit<>(context, Effect(), PartitionState::apply, new RowsFormat<>(context));
  }

  private static PersistenceId id(String name, int partition) {
    return PersistenceId.of(
        "saga-participant",
        partition == ParticipantProtocol.ORIGINAL ? name : name + "." + partition);
  }

  @Override
  public PartitionState emptyState() {
    return new PartitionState(
        new ParticipantState(new ConcurrentSkipListMap<>(), new TreeMap<>()), !isOriginal);
  }

  @Override
  public boolean shouldSnapshot(PartitionState state, Wire event, long sequenceNr) {
    return event instanceof PartitionState.Split
        || isSnapshotDue(sequenceNr, state.resident.size() + state.pages.size());
  }

  @Override
  public SnapshotAdapter<PartitionState> snapshotAdapter() {
    return snapshotsAs(Wire.class, PartitionState::snapshot, PartitionState::restore);
  }

  @Override
  protected EventHandler<PartitionState, Wire> applyEvent() {
    return group.eventHandler();
  }

  @Override
  protected SignalHandlerBuilder<PartitionState> onSignals(
      SignalHandlerBuilder<PartitionState> signals) {
    return onChildTerminated(signals, state -> {}, this::failWithChild)
        .onSignal(
            RecoveryCompleted.instance(),
            state -> state.resident.outcomes().keySet().forEach(expiry::checkSoon));
  }

  @Override
  public CommandHandler<Object, Wire, PartitionState> commandHandler() {
    return group.commandHandler(this::handle);
  }

  private Effect<Wire, PartitionState> handle(PartitionState state, Object message) {
    if (state.isSplit) {
      passivation.maintain(state);
    }
    return switch (message) {
      case ToPartition it -> withItems(state, it, later -> receive(later, it));
      case Continue it -> it.next().apply(state);
      case PendingChanges.Result it ->
          withItems(
              state,
              ToPartition.of(it.task().key(), it.task().request()),
              later -> evaluated(later, it));
      case PendingChanges.NextBatch it -> {
        changes.startBatch(state.resident.values());
        yield Effect().none();
      }
      case OutcomeExpiry.Message it -> {
        expiry.receive(state, it);
        // Without another snapshot, every restart would restore the outcomes.
        boolean isEmptied = isOriginal && state.isSplit && state.resident.outcomes().isEmpty();
        yield isEmptied ? Effect().persist(new PartitionState.Split()) : Effect().none();
      }
      case Drain it when changes.isBusy() -> then(() -> timers.startSingleTimer(it, DRAIN_POLL));
      case Drain it -> then(it.drained());
      default -> Effect().unhandled();
    };
  }

  /** Runs the action when the state that this command has seen is durable. */
  private Effect<Wire, PartitionState> then(Runnable action) {
    return Effect().none().thenRun(action::run);
  }

  /** Continues when the request's state and outcomes are in the heap, or known not to exist. */
  private Effect<Wire, PartitionState> withItems(
      PartitionState state, ToPartition request, Continuation<PartitionState> next) {
    Continuation<PartitionState> again = later -> withItems(later, request, next);
    return passivation.find(
        state,
        state.missing(request.key(), request.saga()),
        again,
        found -> {
          if (found.isEmpty()) {
            return next.apply(state);
          }
          return request.content() instanceof Get it && !isOriginal
              ? Effect()
                  .reply(
                      it.replyTo(),
                      new Value(
                          Optional.of(
                              new String(found.get().item().value(), StandardCharsets.UTF_8))))
              : passivation.activate(state, found.get(), again);
        });
  }

  private Effect<Wire, PartitionState> persistAndRepeat(List<Wire> events, ToPartition request) {
    return Effect().persist(events).thenRun(() -> context.getSelf().tell(request));
  }

  private Effect<Wire, PartitionState> receive(PartitionState state, ToPartition request) {
    if (!state.isSplit && participant.partitions().isUpgraded()) {
      return persistAndRepeat(List.of(new PartitionState.Split()), request);
    }
    // Not persisted, like any eviction.
    request
        .perform()
        .filter(state.resident::hasOutcomesOfAnotherSaga)
        .ifPresent(it -> state.remove(PartitionState.OUTCOMES + it.saga()));
    return switch (request.content()) {
      case Pin(var it, var replyTo) -> pin(state, it, replyTo);
      case Seal it when state.resident.wasPerformed(it.request()) ->
          Effect().reply(it.replyTo(), true);
      case Seal it when isOriginal && state.isSplit -> Effect().reply(it.replyTo(), false);
      case Seal it ->
          note(state, it.request(), it.entry(), it.detail()).thenReply(it.replyTo(), any -> false);
      default -> inherit(state, request.key().orElseThrow(), request);
    };
  }

  /**
   * Replies with the data and the time of a key's first use. By that time, the action's partition
   * tells this use from an expired one.
   */
  private Effect<Wire, PartitionState> pin(
      PartitionState state, Perform request, ActorRef<Facts> replyTo) {
    if (expiry.hasExpired(state, request.saga())) {
      state.remove(PartitionState.OUTCOMES + request.saga());
    }
    var known = state.resident.outcomesOf(request);
    String entry = "data:" + request.step();
    String data = known.getOrDefault(entry, request.facts().text(Sagas.DATA));
    long started =
        known.isEmpty() ? expiry.now().toEpochMilli() : state.resident.startOf(request.saga());
    Facts first = StartTime.addTo(Facts.of(Sagas.DATA, data), started);
    var dated =
        new Perform(
            request.key(),
            request.saga(),
            request.step(),
            request.what(),
            first,
            request.replyTo());
    return note(state, dated, entry, data).thenReply(replyTo, any -> first);
  }

  /** Adds an entry to the outcomes of a saga, unless it is there. */
  private EffectBuilder<Wire, PartitionState> note(
      PartitionState state, Perform request, String entry, String detail) {
    expiry.used(state, request.saga());
    return state.resident.outcomesOf(request).containsKey(entry)
        ? Effect().none()
        : Effect()
            .persist(
                expiry.withRenewal(
                    state.resident.decided(request, entry, detail, Optional.empty())));
  }

  private Effect<Wire, PartitionState> inherit(
      PartitionState state, String key, ToPartition request) {
    if (isOriginal && state.isSplit) {
      return forward(
          ParticipantProtocol.partitionOf(key),
          request,
          Optional.of(state.inheritance(key, request.saga())));
    }
    if (request.inherited().isPresent()) {
      var inherited = request.inherited().get();
      mayInheritValues = inherited.hasValues();
      mayInheritOutcomes = inherited.hasOutcomes();
      List<Wire> events = state.adopt(key, request.saga(), inherited);
      if (!events.isEmpty()) {
        return persistAndRepeat(events, request);
      }
    } else if (!isOriginal
        && (mayInheritOutcomes || mayInheritValues && !state.resident.values().containsKey(key))) {
      return forward(ParticipantProtocol.ORIGINAL, request, Optional.empty());
    }
    return request.content() instanceof Get it
        ? Effect()
            .reply(it.replyTo(), new Value(Optional.ofNullable(state.resident.values().get(key))))
        : perform(state, key, (Perform) request.content(), request);
  }

  private Effect<Wire, PartitionState> forward(
      int partition, ToPartition request, Optional<ParticipantProtocol.Inherited> inherited) {
    return then(
        () ->
            participant
                .partitions()
                .tell(new ToPartition(partition, request.key(), request.content(), inherited)));
  }

  private Effect<Wire, PartitionState> perform(
      PartitionState state, String key, Perform request, ToPartition routed) {
    if (!participant.actions().containsKey(request.what())) {
      return then(() -> failures.unreadable(request, "it has no such action"));
    }
    Action action = participant.actions().get(request.what()).apply(key);
    if (state.resident.needsFunction(request, action)) {
      changes.submit(new PendingChanges.Task(request, key, action));
      return Effect().none();
    }
    if (action.compensates() && !isOriginal && !state.resident.wasPerformed(request)) {
      return then(() -> findAction(request, action, routed));
    }
    return decide(state, request, action);
  }

  /** The action of a compensation is in another partition if its data has another key. */
  private void findAction(Perform request, Action compensation, ToPartition routed) {
    var self = context.getSelf();
    ParticipantProtocol.seal(
            context.getSystem(),
            participant.partitions(),
            request,
            ParticipantState.sealed(request),
            "")
        .thenAccept(
            wasPerformed -> {
              Continuation<PartitionState> next =
                  state ->
                      wasPerformed
                          ? note(state, request, ParticipantState.done(request), "")
                              .thenRun(() -> self.tell(routed))
                          : decide(state, request, compensation);
              self.tell(new Continue(state -> withItems(state, routed, next)));
            });
  }

  private Effect<Wire, PartitionState> evaluated(
      PartitionState state, PendingChanges.Result result) {
    Perform request = result.task().request();
    String key = result.task().key();
    var failure = result.change().handle((change, e) -> Callbacks.cause(e)).getNow(null);
    if (failure != null && !Failures.refuses(request, failure)) {
      changes.remove(result);
      failures.failed(request, failure);
      return Effect().none();
    }
    if (!changes.accept(result, state.resident.values())) {
      return Effect().none();
    }
    if (isOriginal && state.isSplit) {
      return inherit(state, key, ToPartition.of(key, request));
    }
    if (failure != null && !RetryPolicy.isFinal(failure)) {
      failures.log(request, failure);
    }
    return decide(
        state,
        request,
        new Action(
            result.task().action().compensates(), (facts, stored) -> result.change().getNow(null)));
  }

  private Effect<Wire, PartitionState> decide(
      PartitionState state, Perform request, Action action) {
    var event = state.resident.decide(request, action);
    var reply = state.resident.reply(request, event); // now, because the batch may evict the saga
    expiry.used(state, request.saga());
    return Effect().persist(expiry.withRenewal(event)).thenReply(request.replyTo(), now -> reply);
  }
}
