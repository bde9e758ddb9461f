package dev.troupe.transactions.outbox;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.runner.ShutdownDrain;
import dev.troupe.text.Texts;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.outbox.OutboxProtocol.Attempted;
import dev.troupe.transactions.outbox.OutboxProtocol.Command;
import dev.troupe.transactions.outbox.OutboxProtocol.DeadLetters;
import dev.troupe.transactions.outbox.OutboxProtocol.Drop;
import dev.troupe.transactions.outbox.OutboxProtocol.GetMetrics;
import dev.troupe.transactions.outbox.OutboxProtocol.ListDeadLetters;
import dev.troupe.transactions.outbox.OutboxProtocol.Metrics;
import dev.troupe.transactions.outbox.OutboxProtocol.Read;
import dev.troupe.transactions.outbox.OutboxProtocol.ReadOverflow;
import dev.troupe.transactions.outbox.OutboxProtocol.Redrive;
import dev.troupe.transactions.outbox.OutboxProtocol.RedriveAll;
import dev.troupe.transactions.outbox.OutboxProtocol.ResetOffset;
import dev.troupe.transactions.outbox.OutboxProtocol.RetryDue;
import dev.troupe.transactions.outbox.OutboxProtocol.SentLate;
import dev.troupe.transactions.outbox.OutboxProtocol.StartFound;
import dev.troupe.transactions.outbox.OutboxProtocol.Survey;
import dev.troupe.transactions.outbox.OutboxProtocol.Tick;
import dev.troupe.transactions.outbox.OutboxState.Advanced;
import dev.troupe.transactions.outbox.OutboxState.AllRedriven;
import dev.troupe.transactions.outbox.OutboxState.Died;
import dev.troupe.transactions.outbox.OutboxState.Event;
import dev.troupe.transactions.outbox.OutboxState.Revived;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;
import org.apache.pekko.stream.Materializer;

/**
 * The outbox actor. It reads, sends, and only then persists its progress, so a crash duplicates
 * messages but loses none. A dead letter is persisted before the offset moves past it.
 *
 * <p>Events flow from the {@link JournalReader} through the {@link Mappings} into the {@link
 * Intake}, and from its {@link Backlog} to the {@link Sender}. The {@link OffsetTracker} turns the
 * acknowledgements into progress for the {@link OutboxState}.
 */
final class OutboxActor extends PersistentActor<Command, Event, OutboxState> {

  private static final Duration RESTART_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RESTART_DELAY = Duration.ofSeconds(30);
  private static final int MAX_REASON_LENGTH = 1_000;
  private static final int MAX_EXPIRED_PER_WRITE = 50;

  /** Sending pauses during a write, so dead letters are collected for this long. */
  private static final Duration DEAD_LETTER_DELAY = Duration.ofMillis(50);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final NodeContext node;
  private final OutboxSettings settings;
  private final String name;
  private final Instant startedAt;
  private final MessageMapper mapper;
  private final TaggedEvents events;
  private final Sender sender;
  private final Mappings mappings;
  private final JournalReader reader;
  private final Overflow overflow;
  private final InFlight inFlight;
  private final FailureReporter failures;

  private final DueWork dueWork;
  private final CompletableFuture<Outlook> hasStopped = new CompletableFuture<>();
  private final List<Cancellable> shutdownTasks;
  private final CompletableFuture<Done> drained = new CompletableFuture<>();

  /** The unique ids of the acknowledgements that are not persisted yet. */
  private final Set<String> acknowledged = new LinkedHashSet<>();

  /** Starts afresh at recovery, and when the offset is reset. */
  private Intake intake;

  private boolean isDraining;
  private boolean awaitsPermit;

  /** Read by the tasks of a shutdown. */
  private volatile boolean hasRecovered;

  /**
   * While the disk is full the journal rejects events. The actor then restarts with backoff, which
   * loses nothing.
   */
  static Behavior<Command> create(OutboxContext outbox, TaggedEvents events, Sender sender) {
    var maps =
        new Runner(
            outbox.system(),
            "outbox-map",
            outbox.name(),
            outbox.settings().limit(),
            OutboxSettings.TURN);
    Behavior<Command> actor =
        Actors.withTimers(
            (context, timers) -> new OutboxActor(context, timers, outbox, events, sender, maps));
    return Behaviors.supervise(actor)
        .onFailure(
            EventRejectedException.class,
            SupervisorStrategy.restartWithBackoff(RESTART_DELAY, MAX_RESTART_DELAY, 0)
                .withLoggingEnabled(false));
  }

  private OutboxActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      OutboxContext outbox,
      TaggedEvents events,
      Sender sender,
      Runner maps) {
    super(PersistenceId.of("outbox", outbox.name()), context, outbox.settings().snapshotEvery());
    this.context = context;
    this.timers = timers;
    this.node = outbox.node();
    this.settings = outbox.settings();
    this.name = outbox.name();
    this.startedAt = node.wall().now();
    this.mapper = outbox.mapper();
    this.failures = outbox.failures();
    this.events = events;
    this.sender = sender;
    this.inFlight = new InFlight(settings.limit());
    var self = context.getSelf();
    var streams = Materializer.createMaterializer(context);
    this.mappings = new Mappings(outbox, maps, () -> self.tell(Tick.MAPPED));
    this.reader = new JournalReader(events, mappings, streams, it -> self.tell(new Read(it)));
    this.overflow =
        new Overflow(
            new JournalReader(events, mappings, streams, it -> self.tell(new ReadOverflow(it))));
    this.dueWork = DueWork.register(context.getSystem(), "the outbox " + name, () -> survey(self));
    var shutdown = CoordinatedShutdown.get(context.getSystem());
    this.isDraining = shutdown.getShutdownReason().isPresent();
    Supplier<CompletionStage<Done>> drain =
        () -> {
          self.tell(Tick.DRAIN);
          // It has sent nothing yet, and without a quorum its recovery would outlast every phase.
          return hasRecovered ? drained : CompletableFuture.completedStage(Done.getInstance());
        };
    String task = "troupe-outbox-" + name;
    this.shutdownTasks =
        List.of(
            shutdown.addCancellableTask(
                CoordinatedShutdown.PhaseServiceRequestsDone(), task, drain),
            ShutdownDrain.whenPlanned(context.getSystem(), task, drain),
            shutdown.addCancellableTask(CoordinatedShutdown.PhaseServiceStop(), task, drain));
  }

  private CompletionStage<Outlook> survey(ActorRef<Command> self) {
    var reply = new CompletableFuture<Outlook>();
    self.tell(new Survey(reply));
    return reply.applyToEither(hasStopped, Function.identity());
  }

  @Override
  protected long size(OutboxState state) {
    return state.storedMessages();
  }

  @Override
  public OutboxState emptyState() {
    return new OutboxState();
  }

  @Override
  protected EventHandler<OutboxState, Event> applyEvent() {
    return OutboxState::apply;
  }

  @Override
  protected SignalHandlerBuilder<OutboxState> onSignals(SignalHandlerBuilder<OutboxState> signals) {
    return signals
        .onSignal(RecoveryCompleted.instance(), this::recovered)
        .onSignal(PostStop.instance(), state -> stopped())
        .onSignal(PreRestart.instance(), state -> stopped());
  }

  @Override
  public SnapshotAdapter<OutboxState> snapshotAdapter() {
    return snapshotsAs(OutboxState.Snapshot.class, OutboxState::snapshot, OutboxState::restore);
  }

  @Override
  public CommandHandler<Command, Event, OutboxState> commandHandler() {
    return this::handle;
  }

  private void recovered(OutboxState state) {
    hasRecovered = true;
    events.describe(state);
    overflow.clear();
    mappings.withdrawAll();
    intake = new Intake(state, settings.maxWaiting(), mapper, mappings, reader, overflow);
    timers.startTimerWithFixedDelay(Tick.RELEASE, Cursor.RELEASE_INTERVAL);
    if (state.needsUpgrade()) {
      context.getSelf().tell(Tick.UPGRADE);
    }
    if (lacksStart(state)) {
      findStart();
    } else {
      reader.start(Cursor.parse(state.offset()), state.offset());
    }
    measure(state);
    pump(state);
  }

  private boolean lacksStart(OutboxState state) {
    return state.isNew() && settings.skipsBefore().isPresent();
  }

  private void findStart() {
    var self = context.getSelf();
    reader.findStart(settings.skipsBefore().orElseThrow(), it -> self.tell(new StartFound(it)));
  }

  private void stopped() {
    mappings.withdrawAll();
    sender.unsaved.drain();
    shutdownTasks.forEach(Cancellable::cancel);
    drained.complete(Done.getInstance());
    Handles.remove(context.getSystem(), "the outbox " + name, dueWork);
    hasStopped.complete(Outlook.busyWith("the outbox " + name + ", which has stopped"));
    failures.stopped();
    node.trace().measure("outbox-status", "outbox", name);
    node.trace().measure("outbox-backlog", "outbox", name);
  }

  private Effect<Event, OutboxState> handle(OutboxState state, Command command) {
    if (command == Tick.DRAIN && !isDraining) {
      isDraining = true;
      sender.unsaved.drain();
    }
    return switch (command) {
      case Read(var signal) -> run(() -> read(signal));
      case ReadOverflow(var signal) -> run(() -> readOverflow(signal));
      case Attempted(var item, var outcome) -> run(() -> attempted(item, outcome));
      case SentLate it -> sentLate(state, it);
      case Tick.MAPPED -> run(this::mapped);
      case Tick.PERMIT -> run(() -> awaitsPermit = false);
      case Tick.RESUME_RETRIES -> Effect().none().thenRun(this::pump);
      case RetryDue(Item item) ->
          intake.backlog.isHead(item) ? run(() -> intake.backlog.retry(item)) : Effect().none();
      case Tick.UPGRADE -> Effect().persist(state.upgrade(node.wall().now())).thenRun(this::pump);
      // Even an empty offset is stored, or a restart would skip the events since this start.
      case StartFound(var offset) when lacksStart(state) ->
          Effect()
              .persist(dated(state, new Advanced(offset, 0, List.of(), Optional.of(offset))))
              .thenRun(this::recovered);
      case StartFound afterAReset -> Effect().none();
      case Tick.RESTART_READER ->
          run(lacksStart(state) ? this::findStart : () -> reader.restart(state.offset()));
      case Tick.RESUME_OVERFLOW -> run(() -> overflow.resume(intake::isFlowing, state.offset()));
      case Tick.SAVE_PROGRESS -> save(state, List.of());
      case Tick.SAVE_DEAD_LETTERS, Tick.DRAIN ->
          save(state, intake.deadLetters.take(node.wall().now()));
      case Tick.RELEASE -> releaseAndExpire(state);
      case GetMetrics(var replyTo) ->
          Effect().reply(replyTo, intake.metrics(inFlight.size(), node.wall().now()));
      case Survey(var reply) -> {
        outlook(state)
            .whenComplete(
                (it, failure) ->
                    reply.complete(
                        failure == null
                            ? it
                            : Outlook.busyWith("the outbox " + name + ": " + failure)));
        yield Effect().none();
      }
      case ListDeadLetters(var from, var replyTo) -> {
        boolean isRemote = replyTo.path().address().hasGlobalScope();
        yield Effect().reply(replyTo, DeadLetters.of(state, intake::size, from, isRemote));
      }
      case Redrive(var key, var replyTo) -> unblock(state, key, Revived::redriven, replyTo);
      case Drop(var key, var reason, var replyTo) ->
          drop(state, key, Texts.cut(reason, MAX_REASON_LENGTH), replyTo);
      case RedriveAll(var replyTo) -> redriveAll(state, replyTo);
      case ResetOffset(var replyTo) ->
          Effect()
              .persist(dated(state, intake.tracker.reset(state)))
              .thenRun(sender.unsaved::clear)
              .thenRun(this::recovered)
              .thenReply(replyTo, now -> Done.getInstance());
    };
  }

  private Effect<Event, OutboxState> run(Runnable step) {
    step.run();
    return Effect().none().thenRun(this::pump);
  }

  private void schedule(Tick tick, Duration delay) {
    if (!timers.isTimerActive(tick)) {
      timers.startSingleTimer(tick, delay);
    }
  }

  private void readOverflow(JournalReader.Signal signal) {
    boolean wasReading = overflow.problem().isEmpty();
    overflow.handle(signal, mapper, intake::enqueue);
    overflow.problem().ifPresent(reason -> cannotRead(reason, wasReading));
  }

  private void cannotRead(String reason, boolean isNew) {
    if (isNew) {
      String line = "outbox {} cannot read the journal, and keeps trying: {}";
      context.getLog().warn(line, name, Texts.oneLine(reason));
    }
    node.trace().emit("outbox-reads-nothing", "outbox", name, "why", reason);
  }

  private void read(JournalReader.Signal signal) {
    boolean wasReading = reader.problem().isEmpty();
    if (!intake.read(signal, node.wall().now())) {
      cannotRead(reader.problem().orElseThrow(), wasReading);
      timers.startSingleTimer(Tick.RESTART_READER, RESTART_DELAY);
    }
    schedule(Tick.SAVE_PROGRESS, settings.progressInterval());
  }

  // Sending

  /** Sends and reads as much as the limits allow. */
  private void pump(OutboxState state) {
    if (isDraining) {
      drain();
      return;
    }
    if (!state.needsUpgrade()) {
      send(state);
    }
    node.trace().measure("outbox-backlog", "outbox", name, "backlog", intake.backlog.size());
    intake.requestMore();
    if (intake.deadLetters.hasWork()) {
      schedule(Tick.SAVE_DEAD_LETTERS, DEAD_LETTER_DELAY);
    }
    if (!overflow.keys().isEmpty()) {
      schedule(Tick.RESUME_OVERFLOW, RESTART_DELAY);
    }
  }

  private void send(OutboxState state) {
    var self = context.getSelf();
    long now = node.monotonic().nanos();
    // Calls that have ended free their permits before the actor has received their outcomes.
    while (inFlight.size() < settings.limit().permits() + settings.maxStragglers() && hasPermit()) {
      Item item = inFlight.next(intake.backlog, sender.runner.isNextAProbe(), now).orElse(null);
      if (item == null) {
        if (intake.backlog.hasRetries()) {
          schedule(Tick.RESUME_RETRIES, settings.limit().stragglerAfter());
        }
        return;
      }
      if (!mappings.startIfUnmapped(item, state)) {
        String id = item.message.published().uniqueId();
        if (acknowledged.remove(id)) {
          sender.unsaved.saved(id); // A reset of the offset has queued it twice.
        }
        var late = new SentLate(item.message.published());
        inFlight.started(item, now);
        context.pipeToSelf(
            sender.attempt(item, state, () -> self.tell(late)),
            (outcome, never) -> new Attempted(item, outcome));
      }
    }
  }

  /** If there is none, the actor is notified of the next. */
  private boolean hasPermit() {
    boolean isAvailable = sender.runner.isAvailable();
    if (!isAvailable && !awaitsPermit) {
      awaitsPermit = true;
      context.pipeToSelf(sender.runner.whenAvailable(), (done, never) -> Tick.PERMIT);
    }
    return isAvailable;
  }

  private void mapped() {
    mappings.takeResults(
        result ->
            intake
                .mapped(result)
                .ifPresent(
                    cause -> attempted(result.item(), sender.mappingFailed(result.item(), cause))));
    schedule(Tick.SAVE_PROGRESS, settings.progressInterval());
  }

  /** The next attempt adopts the success, so a dead letter only needs a redrive. */
  private Effect<Event, OutboxState> sentLate(OutboxState state, SentLate sent) {
    String key = QueuedMessage.keyOf(sent.id());
    return state.isBlocked(key)
            && state.messages(key).getFirst().published().uniqueId().equals(sent.uniqueId())
        ? save(state, List.of(Revived.redriven(key)))
        : Effect().none();
  }

  /** Saves each acknowledgement at once, because another send may outlast the shutdown. */
  private void drain() {
    if (intake.tracker.unsaved() > 0 || intake.deadLetters.hasWork()) {
      context.getSelf().tell(Tick.DRAIN);
    } else if (inFlight.size() == 0) {
      drained.complete(Done.getInstance());
    }
  }

  private void attempted(Item item, Sender.Outcome outcome) {
    inFlight.completed(item);
    if (!intake.backlog.isHead(item)) {
      return; // it was dropped, or the offset was reset
    }
    switch (outcome) {
      case Sender.Acknowledged() -> {
        intake.acknowledged(item);
        acknowledged.add(item.message.published().uniqueId());
        schedule(Tick.SAVE_PROGRESS, settings.progressInterval());
      }
      case Sender.Failed failed -> retryLater(item, failed);
      // The shutdown may have caused the failure, so the next incarnation tries again.
      case Sender.Undeliverable it when isDraining -> {}
      case Sender.Undeliverable(String reason) when intake.deadLetters.canStore(item) -> {
        intake.failed(item);
        item.isDroppable = false;
        item.undeliverable = Optional.of(Texts.cut(reason, MAX_REASON_LENGTH));
        intake.deadLetters.add(item.message.key());
      }
      case Sender.Undeliverable(String reason) -> {
        String tooLarge = "it is too large for a dead letter: " + Texts.oneLine(reason);
        retryLater(item, new Sender.Failed(tooLarge, settings.retries().maxDelay(), false));
      }
    }
  }

  private void retryLater(Item item, Sender.Failed failed) {
    var id = item.message.id();
    intake.failed(item);
    item.isDroppable = !failed.isCounted();
    if (!failed.isCounted()) {
      item.attempts--;
      item.problem = Optional.of("the key " + item.message.key() + " waits: " + failed.reason());
    }
    node.trace().emit("outbox-failed", "outbox", name, "message", id, "why", failed.reason());
    timers.startSingleTimer(item, new RetryDue(item), failed.delay());
  }

  // Progress

  /** Persists the progress atomically with further events. */
  private EffectBuilder<Event, OutboxState> save(OutboxState state, List<? extends Event> further) {
    Advanced progress = dated(state, intake.takeProgress());
    // Its first read is stored, so that a build that starts from now skips no pending message.
    boolean isFirstRead = state.isNew() && !progress.readTo().equals(state.readTo());
    if (further.isEmpty()
        && !isFirstRead
        && progress.sent().isEmpty()
        && progress.offset().equals(state.offset())) {
      return Effect().none().thenRun(this::pump);
    }
    return Effect()
        .persist(Stream.<Event>concat(Stream.of(progress), further.stream()).toList())
        .thenRun(
            now -> {
              acknowledged.forEach(sender.unsaved::saved);
              acknowledged.clear();
              further.forEach(this::persisted);
              release(now);
              measure(now);
              pump(now);
            });
  }

  private Advanced dated(OutboxState state, Advanced progress) {
    return progress.withLongKeysSince(state.longKeysSince().orElse(startedAt));
  }

  private void release(OutboxState state) {
    events.describe(state);
    reader.release(state.offset());
  }

  private void persisted(Event event) {
    if (event instanceof Died it) {
      var id = it.message().id();
      node.trace().emit("outbox-dead-letter", "outbox", name, "message", id, "why", it.reason());
    } else if (event instanceof Revived(String key, String dropReason)) {
      node.trace().emit("outbox-revived", "outbox", name, "key", key, "dropped", dropReason);
      intake.unblocked(key);
    }
  }

  private Effect<Event, OutboxState> releaseAndExpire(OutboxState state) {
    intake.detectStalls(node.monotonic().nanos());
    if (intake.isIdle()) {
      reader.releaseAll();
    }
    measure(state);
    var keys =
        settings
            .retention()
            .map(age -> state.expiredKeys(node.wall().now(), age))
            .orElse(List.of());
    if (keys.size() > MAX_EXPIRED_PER_WRITE) {
      context.getSelf().tell(Tick.RELEASE);
    }
    var drops =
        keys.stream().limit(MAX_EXPIRED_PER_WRITE).map(it -> Revived.dropped(it, "expired"));
    return keys.isEmpty() ? Effect().none().thenRun(this::pump) : save(state, drops.toList());
  }

  /** A message that waits for its retry is not due, because retries follow real time. */
  private CompletionStage<Outlook> outlook(OutboxState state) {
    var idle = Outlook.IDLE.plusProgress(state.sent() + intake.tracker.unsaved());
    var busy = idle.plus(Outlook.busyWith("the outbox " + name));
    return lacksStart(state)
            || inFlight.size() + intake.backlog.flowing() > 0
            || intake.deadLetters.hasWork()
        ? CompletableFuture.completedStage(busy)
        : reader.hasUnread().thenApply(hasUnread -> hasUnread ? busy : idle);
  }

  private void measure(OutboxState state) {
    Metrics now = intake.metrics(inFlight.size(), node.wall().now());
    long lag = now.lag().toSeconds();
    failures.deadLetters(now.deadLetters());
    node.trace()
        .measure("outbox-status", "outbox", name, "lag", lag, "blocked", state.blockedMessages());
  }

  // Dead letters

  private Effect<Event, OutboxState> drop(
      OutboxState state, String key, String reason, ActorRef<Boolean> replyTo) {
    Optional<Item> head = intake.backlog.head(key).filter(it -> it.isDroppable);
    if (head.isEmpty()) {
      return unblock(state, key, it -> Revived.dropped(it, reason), replyTo);
    }
    intake.acknowledged(head.get());
    node.trace().emit("outbox-revived", "outbox", name, "key", key, "dropped", reason);
    return save(state, List.of()).thenReply(replyTo, now -> true);
  }

  private Effect<Event, OutboxState> unblock(
      OutboxState state, String key, Function<String, Revived> how, ActorRef<Boolean> replyTo) {
    var revived = state.blockedKey(key).map(how).stream().toList();
    return save(state, revived).thenReply(replyTo, now -> !revived.isEmpty());
  }

  private Effect<Event, OutboxState> redriveAll(OutboxState state, ActorRef<Integer> replyTo) {
    List<String> keys = state.blockedKeys();
    return (keys.isEmpty() ? Effect().none() : Effect().persist(new AllRedriven()))
        .thenRun(
            now -> {
              keys.forEach(key -> persisted(Revived.redriven(key)));
              replyTo.tell(keys.size());
              release(now);
              measure(now);
              pump(now);
            });
  }
}
