package dev.troupe.transactions.saga;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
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
 * One shard of an orchestrator: an event-sourced actor that holds many sagas. Its {@link
 * SagaMachine} decides. This actor finds the saga of a command, persists the events, and then
 * passes the actions to its {@link ActionRunner}.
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
      permits ToShard, Routed, Offered, Drain, Continue, Handle, ShardReports.Request {}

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
            @JsonSubTypes.Type(Saga.Start.class),
            @JsonSubTypes.Type(SpreadOrchestrator.Run.class),
            @JsonSubTypes.Type(Saga.Get.class),
            @JsonSubTypes.Type(Saga.AwaitEnd.class),
            @JsonSubTypes.Type(Saga.ListSagas.class),
            @JsonSubTypes.Type(Saga.Resume.class),
            @JsonSubTypes.Type(Saga.Abandon.class),
            @JsonSubTypes.Type(Intervention.Signal.class),
            @JsonSubTypes.Type(Intervention.Cancel.class),
            @JsonSubTypes.Type(Intervention.Stop.class),
            @JsonSubTypes.Type(Intervention.Settle.class),
            @JsonSubTypes.Type(Remedies.GetRemedies.class),
            @JsonSubTypes.Type(Intervention.RecordSuccess.class)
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

  /** An outcome, a timer, or another input that needs no lookup. */
  record Handle(Input input) implements Message {}

  private final Spec spec;
  private final Optional<SagaHost> host;
  private final String client;
  private final RandomGenerator jitter;
  private final ActorRef<Message> self;
  private final TimerScheduler<Message> scheduler;
  private final Waiters waiters;
  private final ActionRunner actions;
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
  private long timersStarted;

  /** Empty until the state is recovered. */
  private Optional<SagaMachine> machine = Optional.empty();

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

    this.permitTimeout = permitTimeout;
    this.pause = Pause.of(context.getSystem());
    this.client = newClient();
    this.jitter = spec.node().random("saga-" + spec.shard());
    this.self = context.getSelf();
    this.scheduler = scheduler;
    var wake = new Continue(state -> Effect().none().thenRun(this::maintain));
    this.clock =
        new ShardClock(
            spec.node(),
            host.map(it -> it.partitions().calendar()),
            SkippedTime.of(context.getSystem()),
            () -> self.tell(wake));
    this.waiters = new Waiters(spec.settings().mostWaiting());
    this.actions = new ActionRunner(spec, context, scheduler, waiters);
    this.group =
        host.map(
            it ->
                new GroupCommit<>(
                    context, Effect(), this::applyOnce, new EventBatch.Format(context)));
    this.layout = host.map(it -> it.partitions().layout()).orElse(List.of());
    this.waiting =
        new WaitingSagas(
            SerializationExtension.get(context.getSystem()),
            this::setTimers,
            waiters,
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
    this.due = new DueSagas(store);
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
    setTimers(state, new Input.ClockJumped(correction));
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
    return group.map(GroupCommit::eventHandler).orElse(this::applyOnce);
  }

  /**
   * The machine has applied its own events. That leaves those of a replay, and those of the store.
   */
  private SagaState applyOnce(SagaState state, Wire event) {
    return event instanceof Event && machine.filter(it -> it.owns(state)).isPresent()
        ? state
        : state.apply(event);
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
                  clock.stop();
                  machine.stream()
                      .flatMap(SagaMachine::attempts)
                      .forEach(row -> actions.perform(new Action.Withdraw(row.request())));
                }));
    return onChildTerminated(signals, state -> {}, this::failWithChild)
        .onSignal(RecoveryCompleted.instance(), this::recovered);
  }

  private void recovered(SagaState state) {
    machine = Optional.of(machineOf(state));
    actions.measure(state);
    maintain(state);
    if (host.map(SagaHost::isPaused).orElseGet(() -> pause.isOn(Pause.Reason.COPY))) {
      var _ =
          pause
              .whenOver()
              .thenRun(() -> self.tell(new Continue(later -> Effect().none().thenRun(this::open))));
    } else {
      open(state);
    }
  }

  private void open(SagaState state) {
    new SagaTrace(spec.node().trace()).recovered(state.table().live().size());
    setTimers(state, new Input.Open());
    maintain(state);
  }

  /** A finished saga that is read from its row has a state, and so a machine, of its own. */
  private SagaMachine machineOf(SagaState state) {
    return machine
        .filter(it -> it.owns(state))
        .orElseGet(
            () ->
                new SagaMachine(
                    state,
                    new Timers(() -> ++timersStarted),
                    new Recovery(spec.settings().mostRecovering(), permitTimeout),
                    jitter::nextDouble));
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
    return switch (message) {
      case ShardReports.Request it -> reports.orElseThrow().answer(state, it);
      case Routed(var command) -> handleCommand(state, command, Optional.empty());
      case ToShard it -> it.layouts() == layout.size() ? receive(state, it) : Effect().none();
      case Continue(var next) -> next.apply(state);
      case Drain(var drained) -> drain(state, drained);
      case Offered(var command, var otherwise) ->
          state.knows(command)
              ? handleCommand(state, command, Optional.empty())
              : Effect().none().thenRun(otherwise::run);
      case Handle(var input) -> run(state, input);
    };
  }

  /**
   * The timeout queues behind the withdrawn calls, so the shard first stores that they did not run.
   */
  private Effect<Wire, SagaState> drain(SagaState state, Runnable drained) {
    actions.whenDrained(drained);
    var timeout = new Continue(later -> Effect().none().thenRun(drained::run));
    return run(state, new Input.Drain())
        .thenRun(() -> scheduler.startSingleTimer("drain", timeout, Partitions.DRAIN_TIMEOUT));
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
              : handleCommand(state, message.content(), message.choice());
        });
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
      return handleCommand(alone, command, Optional.empty());
    } else if (command instanceof Remedies.GetRemedies) {
      SagaState alone = emptyState();
      alone.table().add(SagaFormat.item(waiting.decode(state, List.of(saga.item())).getFirst()));
      return handleCommand(alone, command, Optional.empty());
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
    return due.outlook(state, machineOf(state), now());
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

  private Effect<Wire, SagaState> handleCommand(
      SagaState state, Saga.Input command, Optional<Choice> choice) {
    return switch (command) {
      case Start c -> {
        // A caller resends a Run as a start, and then waits at another address.
        waiters.remove(c.id(), c.replyTo());
        yield run(state, new Input.Start(c, choice, c.replyTo()::tell));
      }
      case SpreadOrchestrator.Run c -> startAndAwait(state, c.start(), choice);
      case Intervention c -> run(state, new Input.Intervene(c, c.replyTo()::tell));
      case Resume c -> run(state, new Input.Resume(c, c.replyTo()::tell));
      case Abandon c -> run(state, new Input.Abandon(c, c.replyTo()::tell));
      case Remedies.GetRemedies c ->
          Effect().reply(c.replyTo(), machineOf(state).interventions(now()).remedies(c.id()));
      // The replies are built now, because the rest of the batch may move the saga out of the heap.
      case Get c -> Effect().reply(c.replyTo(), state.table().get(c.id()));
      case AwaitEnd c when state.table().find(c.id()).filter(Progress::isActive).isEmpty() ->
          Effect().reply(c.replyTo(), state.table().get(c.id()));
      case AwaitEnd c -> Effect().none().thenRun(s -> waiters.add(s.table(), c));
      case ListSagas c -> Effect().none().thenRun(s -> c.replyTo().tell(s.table().list(c)));
    };
  }

  /** A new saga is answered when it has an outcome, and any other start at once. */
  private Effect<Wire, SagaState> startAndAwait(
      SagaState state, Start command, Optional<Choice> choice) {
    Consumer<Saga.StartReply> caller =
        reply -> {
          if (reply instanceof Saga.Started) {
            waiters.add(
                state.table(), new AwaitEnd(command.id(), command.replyTo().unsafeUpcast()));
          } else {
            command.replyTo().tell(reply);
          }
        };
    return run(state, new Input.Start(command, choice, caller));
  }

  /** Nothing is sent before its decision is persisted. */
  private EffectBuilder<Wire, SagaState> run(SagaState state, Input input) {
    Output output = machineOf(state).handle(input, now());
    due.count(output);
    return Effect()
        .persist(List.<Wire>copyOf(output.events()))
        .thenRun(later -> actions.run(later, output))
        .thenRun(this::maintain);
  }

  /** Handles an input that has no events, outside a command. */
  private void setTimers(SagaState state, Input input) {
    Output output = machineOf(state).handle(input, now());
    if (!output.events().isEmpty()) {
      throw new IllegalStateException("%s has led to %s".formatted(input, output.events()));
    }
    actions.run(state, output);
  }
}
