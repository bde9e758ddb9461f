package dev.troupe.transactions.saga;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.core.runner.Pause;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.passivation.Passivation;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.saga.Saga.Abandon;
import dev.troupe.transactions.saga.Saga.AwaitEnd;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.Get;
import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.Saga.Resume;
import dev.troupe.transactions.saga.Saga.Start;
import dev.troupe.transactions.saga.SagaState.Decision;
import dev.troupe.transactions.saga.scheduling.Recovery;
import dev.troupe.transactions.saga.scheduling.SagaTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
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
import org.apache.pekko.serialization.SerializationExtension;

/**
 * One shard of an orchestrator: an event-sourced actor that holds many sagas. {@link SagaState}
 * decides, this actor persists, and {@link SagaEffects} sends.
 */
final class SagaShard extends PersistentActor<SagaShard.Message, Wire, SagaState> {

  /** Says which shard to run, and with what. */
  record Spec(NodeContext node, SagaSettings settings, Definitions definitions, int shard) {
    /** Returns empty under the low-level {@link SagaOrchestrator}, whose shards do not move. */
    Optional<SagaHost> host() {
      return Optional.ofNullable(node instanceof SagaHost it ? it : null);
    }

    PersistenceId id() {
      return PersistenceId.of("saga", node.id().name() + "-" + shard);
    }
  }

  sealed interface Message
      permits ToShard,
          Routed,
          Offered,
          Drain,
          Continue,
          Replied,
          Called,
          ServiceReplied,
          AttemptTimedOut,
          RetryDue,
          DeliveryDue,
          SetBack,
          ResendDue,
          DeadlineDue,
          Recovered,
          PermitExpired,
          TimerElapsed,
          ShardReports.Request {}

  /**
   * A command from a {@link SpreadOrchestrator}.
   *
   * @param layouts the length of the sender's layout. A shard with another one drops the message
   * @param choice that of a start. Version 0.4 ignores it
   */
  record ToShard(
      int partition,
      int layouts,
      @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
          @JsonSubTypes({
            @Type(Saga.Start.class),
            @Type(SpreadOrchestrator.Run.class),
            @Type(Saga.Get.class),
            @Type(Saga.AwaitEnd.class),
            @Type(Saga.ListSagas.class),
            @Type(Saga.Resume.class),
            @Type(Saga.Abandon.class),
            @Type(Intervention.Signal.class),
            @Type(Intervention.Cancel.class),
            @Type(Intervention.RecordSuccess.class)
          })
          Saga.Input content,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Choice> choice)
      implements Partitions.Addressed, Message {

    /** Returns this message for the next shard that may have the saga; empty at the last. */
    Optional<ToShard> next(List<Integer> layout) {
      var shards = SpreadOrchestrator.shardsOf(content, layout);
      return shards.stream()
          .skip(shards.indexOf(partition) + 1)
          .findFirst()
          .map(it -> new ToShard(it, layouts, content, choice));
    }
  }

  /** A command from the low-level {@link SagaOrchestrator}. */
  record Routed(Saga.Command command) implements Message {}

  /** A command that this shard handles only if it knows the saga. */
  record Offered(Saga.OfOne command, Runnable otherwise) implements Message {}

  /** The shard is about to move. */
  record Drain(Runnable drained) implements Message {}

  private record Continue(Passivation.Continuation<SagaState> next) implements Message {}

  /** A participant's reply. */
  record Replied(Participant.Reply reply) implements Message {}

  record Called(RequestKey key, CallOutcome outcome) implements Message {}

  record ServiceReplied(ServiceReply reply) implements Message {}

  /** An attempt has timed out. */
  record AttemptTimedOut(RequestKey key, int attempt) implements Message {}

  record RetryDue(RequestKey key) implements Message {}

  /**
   * A request to one of the host's participants has had no reply for a part of its timeout.
   *
   * @param service the service on another node to which it went, if that is known
   * @param left the rest of the timeout
   */
  record DeliveryDue(AttemptTimedOut attempt, Optional<ActorRef<?>> service, Duration left)
      implements Message {}

  record SetBack(Setback.Of failure) implements Message {}

  /** A request that used up no attempt is to be sent again. */
  record ResendDue(RequestKey key) implements Message {}

  record DeadlineDue(RequestKey saga) implements Message {}

  /** A recovered saga has received a recovery permit. */
  record Recovered(RequestKey saga) implements Message {}

  /** A recovered saga has held its recovery permit for as long as it may. */
  record PermitExpired(RequestKey saga) implements Message {}

  /** Carries the message of each timer; see {@link SagaTimers}. */
  record TimerElapsed(SagaTimers.Elapsed<Message> timer) implements Message {}

  private final Spec spec;
  private final Optional<SagaHost> host;
  private final String client;
  private final Recovery recovery;
  private final ActorRef<Message> self;
  private final SagaEffects effects;
  private final SagaTimers<Message> timers;
  private final Duration permitTimeout;
  private final Pause pause;

  /** For the extension's shards, whose journal needs a round trip between nodes for each write. */
  private final Optional<GroupCommit<Wire, SagaState>> group;

  private final WaitingSagas waiting;
  private final ItemStore<SagaState> store;
  private final Optional<ShardReports> reports;
  private final List<Integer> layout;
  private final ShardClock clock;
  private final DueSagas due;

  /**
   * Creates the actor of one shard.
   *
   * @throws dev.troupe.core.settings.SettingsException if a participant has no node
   */
  static Behavior<Message> create(Spec spec) {
    return create(spec, Recovery.PERMIT_TIMEOUT);
  }

  static Behavior<Message> create(Spec spec, Duration permitTimeout) {
    return Actors.withTimers(
        (context, timers) -> new SagaShard(spec, permitTimeout, context, timers));
  }

  private SagaShard(
      Spec spec,
      Duration permitTimeout,
      ActorContext<Message> context,
      TimerScheduler<Message> scheduler) {
    super(spec.id(), context, spec.settings().snapshotEvery());
    this.spec = spec;
    this.host = spec.host();
    // These share the address of the replies.
    context.messageAdapter(Setback.Of.class, SetBack::new);
    context.messageAdapter(ServiceReply.class, ServiceReplied::new);

    this.timers = new SagaTimers<>(scheduler, TimerElapsed::new, this::now);
    this.permitTimeout = permitTimeout;
    this.pause = Pause.of(context.getSystem());
    this.client = newClient();
    this.recovery = new Recovery(spec.settings().mostRecovering());
    this.self = context.getSelf();
    var wake = new Continue(state -> Effect().none().thenRun(this::maintain));
    this.clock =
        new ShardClock(
            spec.node(),
            host.map(it -> it.partitions().calendar()),
            SkippedTime.of(context.getSystem()),
            () -> self.tell(wake));
    var replies = context.messageAdapter(Participant.Reply.class, Replied::new);
    this.effects = new SagaEffects(spec, self, replies, timers);
    this.group =
        host.map(
            it ->
                new GroupCommit<>(
                    context, Effect(), SagaState::apply, new EventBatch.Format(context)));
    this.layout = host.map(it -> it.partitions().layout()).orElse(List.of());
    this.waiting =
        new WaitingSagas(
            SerializationExtension.get(context.getSystem()),
            effects,
            clock,
            host,
            FinishedSagas.ttlMillis(spec.settings().sessions(), host));
    int maxResident = host.map(SagaHost::maxResident).orElse(0);
    this.store =
        new ItemStore<>(this, context, scheduler, Effect(), waiting, Continue::new, maxResident);
    var stored =
        new StoredSagas(
            store,
            waiting,
            Effect(),
            (key, next, delay) -> scheduler.startSingleTimer(key, new Continue(next), delay));
    this.reports = host.map(it -> new ShardReports(it, spec.shard(), stored, this::outlook));
    this.due = new DueSagas(timers, store, effects);
  }

  /**
   * Participants remember request keys, but the counter in them goes back if the journal is lost or
   * restored from a backup. So new requests use a client name that is new at every start.
   */
  private String newClient() {
    long incarnation = spec.node().random("saga-client-" + spec.shard()).nextLong();
    return "%s@%016x".formatted(persistenceId().id(), incarnation);
  }

  private Instant now() {
    return clock.now();
  }

  private void clockJumped(SagaState state, Duration correction) {
    due.followCalendar(state, correction);
    store.clockJumped();
    if (!correction.isZero()) {
      state.useClient(newClient()); // The times of one client's requests span no jump.
    }
  }

  @Override
  public SagaState emptyState() {
    return new SagaState(spec.settings(), spec.definitions(), client, host);
  }

  @Override
  protected long size(SagaState state) {
    return state.size();
  }

  @Override
  protected EventHandler<SagaState, Wire> applyEvent() {
    return group.map(GroupCommit::eventHandler).orElse(SagaState::apply);
  }

  @Override
  protected SignalHandlerBuilder<SagaState> onSignals(SignalHandlerBuilder<SagaState> signals) {
    host.ifPresent(
        it ->
            signals.onSignal(
                PostStop.instance(),
                state -> {
                  it.deadLetters(spec.shard(), 0);
                  it.versions(spec.shard(), List.of(), 0);
                  effects.withdrawCalls();
                  clock.stop();
                }));
    return onChildTerminated(signals, state -> {}, this::failWithChild)
        .onSignal(
            RecoveryCompleted.instance(),
            state -> {
              effects.measure(state);
              if (host.filter(SagaHost::isPaused).isPresent()) {
                maintain(state);
                pause
                    .whenOver()
                    .thenRun(
                        () ->
                            self.tell(
                                new Continue(
                                    later -> Effect().none().thenRun(this::continueSagas))));
              } else {
                continueSagas(state);
              }
            });
  }

  private void continueSagas(SagaState state) {
    effects.awaitFutureDeadlines(state, now());
    recover(state);
    maintain(state);
    grantPermits();
    due.sagasContinue();
  }

  @Override
  public SnapshotAdapter<SagaState> snapshotAdapter() {
    return snapshotsAs(
        Wire.class, SagaSnapshots::of, it -> SagaSnapshots.restore(it, emptyState()));
  }

  @Override
  public CommandHandler<Message, Wire, SagaState> commandHandler() {
    return group.map(it -> it.<Message>commandHandler(this::handle)).orElse(this::handle);
  }

  private Effect<Wire, SagaState> handle(SagaState state, Message message) {
    clock.catchUp().ifPresent(it -> clockJumped(state, it));
    Instant now = now();
    due.count(message);
    return switch (message) {
      case ShardReports.Request it -> reports.orElseThrow().answer(state, it);
      case Routed(var command) -> handleCommand(state, command, now);
      case ToShard it -> it.layouts() == layout.size() ? receive(state, it) : Effect().none();
      case Continue(var next) -> next.apply(state);
      case Drain(var drained) -> {
        effects.drain(drained);
        yield persistAndRun(List.of());
      }
      case Offered(var command, var otherwise) ->
          state.knows(command)
              ? handleCommand(state, command, now)
              : Effect().none().thenRun(otherwise::run);
      case Replied(Participant.Overloaded(var key)) ->
          endAttempt(state, key, effects.overloaded(state, key, now));
      case Replied(var reply) -> endAttempt(state, reply.key(), effects.replied(state, reply, now));
      case Called(var key, var outcome) ->
          collect(
              state,
              key,
              outcome,
              effects.called(state, key, outcome, now),
              () -> host.orElseThrow().calls().discard(key));
      case ServiceReplied(var it) ->
          collect(
              state,
              it.request(),
              it.outcome(),
              effects.replied(state, it.reply(), now),
              () -> it.replyTo().tell(new ServiceReply.Confirmed(it.request())));
      case AttemptTimedOut(var key, var attempt) ->
          endAttempt(state, key, effects.attemptTimedOut(state, key, attempt, now));
      case DeliveryDue it ->
          effects.keepsWaiting(state, it) ? Effect().none() : handle(state, it.attempt());
      case SetBack(Setback.Of(var key, var setback)) ->
          endAttempt(state, key, effects.setBack(state, key, setback, now));
      case ResendDue(var key) -> Effect().none().thenRun(s -> effects.sendAgain(s, key, now));
      case RetryDue(var key) -> persistAndRun(state.retry(key, now));
      case DeadlineDue(var saga) ->
          persistAndRun(state.deadline(saga, now))
              .thenRun(s -> effects.awaitDeadline(s, saga, now))
              .thenRun(s -> releasePermit(Optional.of(saga)));
      case Recovered(var saga) ->
          persistAndRun(state.recovered(saga, now))
              .thenRun(
                  s -> {
                    boolean waits = effects.resend(s, saga, now);
                    if (waits) {
                      var expired = new PermitExpired(saga);
                      timers.start(expired, expired, permitTimeout);
                    }
                    releasePermit(Optional.of(saga).filter(it -> !waits));
                  });
      case PermitExpired(var saga) ->
          Effect().none().thenRun(s -> releasePermit(Optional.of(saga)));
      case TimerElapsed(var timer) ->
          timers.take(timer).map(it -> handle(state, it)).orElseGet(Effect()::none);
    };
  }

  private Effect<Wire, SagaState> receive(SagaState state, ToShard message) {
    Passivation.Continuation<SagaState> again = later -> receive(later, message);
    if (message.content() instanceof ListSagas query) {
      return reports.orElseThrow().list(state, query);
    }
    RequestKey id = SpreadOrchestrator.idOf(message.content());
    // A key is the client name of an id with the sequence number 1. No other saga leaves the heap.
    boolean isKnown = state.knows(message.content());
    return store.find(
        state,
        isKnown || id.sequence() != 1 ? List.of() : List.of(id.client()),
        again,
        found -> {
          if (found.isPresent()) {
            return handleStored(state, found.get(), message.content(), again);
          }
          Optional<ToShard> next = isKnown ? Optional.empty() : message.next(layout);
          return next.isPresent()
              ? Effect().none().thenRun(() -> host.orElseThrow().partitions().tell(next.get()))
              : handleHere(state, message);
        });
  }

  private Effect<Wire, SagaState> handleHere(SagaState state, ToShard message) {
    return switch (message.content()) {
      case Start it -> start(state, it, message.choice());
      case SpreadOrchestrator.Run it -> startAndAwait(state, it.start(), message.choice());
      default -> handleCommand(state, message.content(), now());
    };
  }

  /** Only a command that can change a stored saga brings it back into the heap. */
  private Effect<Wire, SagaState> handleStored(
      SagaState state,
      ItemStore.Stored saga,
      Saga.Input command,
      Passivation.Continuation<SagaState> again) {
    if (saga.isFinished() && !(command instanceof Intervention.RecordSuccess)) {
      SagaState alone = emptyState();
      alone.table().add(saga.item());
      return handleCommand(alone, command, now());
    }
    if (command instanceof Resume it) { // Resuming all dead letters must not fill the heap.
      Progress found = waiting.decode(state, List.of(saga.item())).getFirst();
      if (state.awaitsDefinition(found)) {
        return Effect()
            .reply(
                it.replyTo(), new Saga.NotRegistered(it.id(), found.definition(), found.version()));
      }
    }
    return command instanceof Get it
        ? Effect()
            .reply(it.replyTo(), waiting.decode(state, List.of(saga.item())).getFirst().standing())
        : store.activate(state, saga, again);
  }

  private Outlook outlook(SagaState state) {
    maintain(state);
    return due.outlook(state, now());
  }

  private Effect<Wire, SagaState> start(SagaState state, Start command, Optional<Choice> choice) {
    effects.stopAwaiting(command);
    return answer(state.start(command, choice, now()), command.replyTo());
  }

  private Effect<Wire, SagaState> startAndAwait(
      SagaState state, Start command, Optional<Choice> choice) {
    var decision = state.start(command, choice, now());
    var await = new AwaitEnd(command.id(), command.replyTo().unsafeUpcast());
    return decision.events().isEmpty()
        ? answer(decision, command.replyTo())
        : persistAndRun(decision.events()).thenRun(s -> effects.await(s, await));
  }

  /**
   * Waiting sagas need no permit: their timers must start, before they can be passivated. Nor do
   * calls, which have their own limits, and which a leaving node may be waiting to hand over.
   */
  private void recover(SagaState state) {
    new SagaTrace(spec.node().trace()).recovered(state.table().live().size());
    for (RequestKey saga : state.table().live()) {
      Progress progress = state.table().find(saga).orElseThrow();
      if (progress.isWaiting()
          || progress.inFlight().stream()
              .anyMatch(it -> state.isCall(it.request().orElseThrow()))) {
        self.tell(new Recovered(saga));
      } else {
        recovery.enqueue(List.of(saga));
      }
    }
  }

  /** Pages are a format that version 0.3 cannot read. */
  private void maintain(SagaState state) {
    reports.ifPresent(it -> it.changed(state));
    if (state.table().pages().size() > 0
        || state.table().rows().inUse()
        || host.filter(it -> it.partitions().isUpgraded()).isPresent()) {
      store.maintain(state);
    }
  }

  /**
   * Persists the outcome of a call, and confirms that. A success that is no longer awaited is not
   * confirmed, so that it returns as a {@link LateSuccess}.
   */
  private Effect<Wire, SagaState> collect(
      SagaState state, RequestKey key, CallOutcome outcome, List<Event> events, Runnable confirm) {
    boolean confirms =
        outcome.isSuccess() ? state.table().asked(key).isPresent() : outcome.settlesRequest();
    return endAttempt(state, key, events).thenRun(confirms ? confirm::run : () -> {});
  }

  /** Persists the outcome of an attempt, after which its saga needs no recovery permit. */
  private EffectBuilder<Wire, SagaState> endAttempt(
      SagaState state, RequestKey key, List<Event> events) {
    Optional<RequestKey> saga = state.table().asked(key).map(PendingRequest::id);
    return persistAndRun(events).thenRun(s -> releasePermit(saga));
  }

  /** Releases the recovery permit of a saga, if it holds one. */
  private void releasePermit(Optional<RequestKey> saga) {
    saga.ifPresent(recovery::release);
    grantPermits();
  }

  private void grantPermits() {
    recovery.next().forEach(saga -> self.tell(new Recovered(saga)));
  }

  private Effect<Wire, SagaState> handleCommand(SagaState state, Saga.Input command, Instant now) {
    return switch (command) {
      case Start c -> start(state, c, Optional.empty());
      case SpreadOrchestrator.Run c -> startAndAwait(state, c.start(), Optional.empty());
      case Intervention c ->
          answer(
              new Interventions(state, now).decide(c, host.orElseThrow().partitions().isUpgraded()),
              c.replyTo());
      case Resume c -> answer(state.resume(c, now), c.replyTo());
      case Abandon c -> answer(state.abandon(c, now), c.replyTo());
      // The replies are built now, because the rest of the batch may move the saga out of the heap.
      case Get c -> Effect().reply(c.replyTo(), state.table().get(c.id()));
      case AwaitEnd c when state.table().find(c.id()).filter(Progress::isActive).isEmpty() ->
          Effect().reply(c.replyTo(), state.table().get(c.id()));
      case AwaitEnd c -> Effect().none().thenRun(s -> effects.await(s, c));
      case ListSagas c -> Effect().none().thenRun(s -> c.replyTo().tell(s.table().list(c)));
    };
  }

  private <R> Effect<Wire, SagaState> answer(Decision<R> decision, ActorRef<R> replyTo) {
    return persistAndRun(decision.events()).thenRun(state -> replyTo.tell(decision.reply()));
  }

  /** Nothing is sent before its decision is persisted. */
  private EffectBuilder<Wire, SagaState> persistAndRun(List<Event> events) {
    return Effect()
        .persist(List.<Wire>copyOf(events))
        .thenRun(state -> effects.run(state, events, now()))
        .thenRun(this::maintain);
  }
}
