package dev.troupe.transactions.outbox;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.text.Texts;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.outbox.MessageMapper.Failed;
import dev.troupe.transactions.outbox.MessageMapper.Mapped;
import dev.troupe.transactions.outbox.MessageMapper.Skipped;
import dev.troupe.transactions.outbox.OffsetTracker.Checkpoint;
import dev.troupe.transactions.outbox.OutboxProtocol.Attempted;
import dev.troupe.transactions.outbox.OutboxProtocol.Command;
import dev.troupe.transactions.outbox.OutboxProtocol.DeadLetters;
import dev.troupe.transactions.outbox.OutboxProtocol.Drop;
import dev.troupe.transactions.outbox.OutboxProtocol.GetMetrics;
import dev.troupe.transactions.outbox.OutboxProtocol.ListDeadLetters;
import dev.troupe.transactions.outbox.OutboxProtocol.Metrics;
import dev.troupe.transactions.outbox.OutboxProtocol.Read;
import dev.troupe.transactions.outbox.OutboxProtocol.Redrive;
import dev.troupe.transactions.outbox.OutboxProtocol.RedriveAll;
import dev.troupe.transactions.outbox.OutboxProtocol.ResetOffset;
import dev.troupe.transactions.outbox.OutboxProtocol.RetryDue;
import dev.troupe.transactions.outbox.OutboxProtocol.Tick;
import dev.troupe.transactions.outbox.OutboxState.Advanced;
import dev.troupe.transactions.outbox.OutboxState.AllRedriven;
import dev.troupe.transactions.outbox.OutboxState.Died;
import dev.troupe.transactions.outbox.OutboxState.Event;
import dev.troupe.transactions.outbox.OutboxState.Followed;
import dev.troupe.transactions.outbox.OutboxState.Revived;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;
import org.apache.pekko.stream.Materializer;

/**
 * The outbox actor. It reads, sends, and only then persists its progress, so a crash duplicates
 * messages but loses none. A dead letter is persisted before the offset moves past it.
 *
 * <p>Events flow from the {@link JournalReader} through the {@link MessageMapper} into the {@link
 * Backlog}, and from there to the {@link Sender}. The {@link OffsetTracker} turns the
 * acknowledgements into progress for the {@link OutboxState}.
 */
final class OutboxActor extends PersistentActor<Command, Event, OutboxState> {

  private static final Duration RESTART_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RESTART_DELAY = Duration.ofSeconds(30);
  private static final int MAX_REASON_LENGTH = 1_000;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final NodeContext node;
  private final OutboxSettings settings;
  private final String name;
  private final MessageMapper mapper;
  private final Sender sender;
  private final JournalReader reader;

  // These start afresh at recovery, and when the offset is reset.
  private Backlog backlog;
  private OffsetTracker tracker;
  private int inFlight;

  /**
   * While the disk is full the journal rejects events. The actor then restarts with backoff, which
   * loses nothing.
   */
  static Behavior<Command> create(
      NodeContext node,
      OutboxSettings settings,
      String name,
      TaggedEvents events,
      MessageMapper mapper,
      Sink sink) {
    return Behaviors.supervise(
            Behaviors.<Command>setup(
                context ->
                    Behaviors.withTimers(
                        timers ->
                            new OutboxActor(
                                context, timers, node, settings, name, events, mapper, sink))))
        .onFailure(
            EventRejectedException.class,
            SupervisorStrategy.restartWithBackoff(RESTART_DELAY, MAX_RESTART_DELAY, 0)
                .withLoggingEnabled(false));
  }

  private OutboxActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      NodeContext node,
      OutboxSettings settings,
      String name,
      TaggedEvents events,
      MessageMapper mapper,
      Sink sink) {
    super(PersistenceId.of("outbox", name), context, settings.snapshotEvery());
    this.context = context;
    this.timers = timers;
    this.node = node;
    this.settings = settings;
    this.name = name;
    this.mapper = mapper;
    this.sender = new Sender(context.getSystem(), node, settings, name, mapper, sink);
    this.reader =
        new JournalReader(
            events,
            Materializer.createMaterializer(context),
            signal -> context.getSelf().tell(new Read(signal)));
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
    return signals.onSignal(RecoveryCompleted.instance(), this::recovered);
  }

  @Override
  public SnapshotAdapter<OutboxState> snapshotAdapter() {
    return new OutboxState.Snapshots();
  }

  @Override
  public CommandHandler<Command, Event, OutboxState> commandHandler() {
    return this::handle;
  }

  private void recovered(OutboxState state) {
    backlog = new Backlog();
    tracker = new OffsetTracker(state);
    inFlight = 0;
    state.redriven().forEach(backlog::addRedriven);
    timers.startTimerWithFixedDelay(Tick.RELEASE, Cursor.RELEASE_INTERVAL);
    if (state.needsUpgrade()) {
      context.getSelf().tell(Tick.UPGRADE);
    }
    reader.start(state.offset());
    pump(state);
  }

  private Effect<Event, OutboxState> handle(OutboxState state, Command command) {
    return switch (command) {
      case Read(var signal) -> read(state, signal);
      case Attempted(var item, var outcome) when backlog.isHead(item) -> attempted(item, outcome);
      case RetryDue(Item item) when backlog.isHead(item) -> {
        backlog.retry(item);
        yield Effect().none().thenRun(this::pump);
      }
      case Tick.UPGRADE -> Effect().persist(state.upgrade(node.wall().now())).thenRun(this::pump);
      case Tick.RESTART_READER -> Effect().none().thenRun(now -> reader.restart(now.offset()));
      case Tick.SAVE_PROGRESS -> {
        Advanced progress = takeProgress();
        yield progress.sent().isEmpty() && progress.offset().equals(state.offset())
            ? Effect().none()
            : save(progress, List.of());
      }
      case Tick.RELEASE -> Effect().none().thenRun(now -> releaseIfIdle());
      case GetMetrics(var replyTo) -> Effect().reply(replyTo, metrics(state));
      case ListDeadLetters(var from, var replyTo) -> {
        boolean isRemote = replyTo.path().address().hasGlobalScope();
        yield Effect().reply(replyTo, DeadLetters.of(state, from, isRemote));
      }
      case Redrive(var key, var replyTo) -> unblock(state, key, Revived::redriven, replyTo);
      case Drop(var key, var reason, var replyTo) ->
          unblock(
              state, key, it -> Revived.dropped(it, Texts.cut(reason, MAX_REASON_LENGTH)), replyTo);
      case RedriveAll(var replyTo) -> redriveAll(state, replyTo);
      case ResetOffset(var replyTo) ->
          Effect()
              .persist(tracker.reset(state))
              .thenRun(this::recovered)
              .thenReply(replyTo, now -> Done.getInstance());
      default -> Effect().none(); // refers to an item of an earlier backlog
    };
  }

  // Reading

  private Effect<Event, OutboxState> read(OutboxState state, JournalReader.Signal signal) {
    var items = new ArrayList<Item>();
    Optional<String> known = reader.problem();
    if (!reader.handle(
        signal, (event, cursor) -> item(state, event, cursor).ifPresent(items::add))) {
      readerStopped(known);
    }
    var blocked = new ArrayList<Item>();
    for (Item item : items) {
      if (state.isBlocked(item.message.key())) {
        blocked.add(item);
      } else {
        backlog.add(item);
      }
    }
    scheduleSave();
    return blocked.isEmpty()
        ? Effect().none().thenRun(this::pump)
        : save(takeProgress(), queuedBehindDeadLetters(blocked));
  }

  /** Returns the message for an envelope, unless it is skipped or already settled. */
  private Optional<Item> item(OutboxState state, EventEnvelope event, Cursor cursor) {
    Optional<Checkpoint> checkpoint = Optional.of(tracker.read(cursor, state));
    Optional<Item> mapped =
        switch (mapper.map(event, cursor.parts() - 1)) {
          case Mapped(var message) -> Optional.of(new Item(message, checkpoint));
          case Skipped() -> Optional.empty();
          case Failed failed -> {
            var item = new Item(failed.placeholder(), checkpoint);
            item.unmapped = Optional.of(event);
            yield Optional.of(item);
          }
        };
    return mapped.filter(item -> !tracker.isSettled(item.message, event.offset(), state));
  }

  private void readerStopped(Optional<String> knownProblem) {
    String reason = reader.problem().orElseThrow();
    if (knownProblem.isEmpty()) {
      context
          .getLog()
          .warn(
              "outbox {} cannot read the journal, and keeps trying: {}",
              name,
              Texts.oneLine(reason));
    }
    node.trace().emit("outbox-reads-nothing", "outbox", name, "why", reason);
    timers.startSingleTimer(Tick.RESTART_READER, RESTART_DELAY);
  }

  // Sending

  /** Sends and reads as much as the limits allow. */
  private void pump(OutboxState state) {
    while (inFlight < settings.maxInFlight() && !state.needsUpgrade()) {
      Optional<Item> next = backlog.next();
      if (next.isEmpty()) {
        break;
      }
      inFlight++;
      context.pipeToSelf(
          sender.attempt(next.get(), state),
          (outcome, never) -> new Attempted(next.get(), outcome));
    }
    int blocked = state.blockedMessages();
    node.trace()
        .measure("outbox-status", "outbox", name, "backlog", backlog.size(), "blocked", blocked);
    if (backlog.size() + blocked < settings.maxWaiting()) {
      reader.requestMore();
    }
  }

  private Effect<Event, OutboxState> attempted(Item item, Sender.Outcome outcome) {
    inFlight--;
    switch (outcome) {
      case Sender.Acknowledged() -> {
        backlog.acknowledge(item);
        tracker.acknowledged(item.message);
        scheduleSave();
      }
      case Sender.Failed(String reason, Duration delay) -> {
        node.trace()
            .emit("outbox-failed", "outbox", name, "message", item.message.id(), "why", reason);
        timers.startSingleTimer(item, new RetryDue(item), delay);
      }
      case Sender.Undeliverable(String reason) -> {
        return deadLetter(item, Texts.cut(reason, MAX_REASON_LENGTH));
      }
    }
    return Effect().none().thenRun(this::pump);
  }

  // Progress

  private void scheduleSave() {
    if (!timers.isTimerActive(Tick.SAVE_PROGRESS)) {
      timers.startSingleTimer(Tick.SAVE_PROGRESS, settings.progressInterval());
    }
  }

  private Advanced takeProgress() {
    return tracker.takeProgress(backlog.oldest().flatMap(item -> item.checkpoint));
  }

  /** Persists the progress atomically with further events. */
  private Effect<Event, OutboxState> save(Advanced progress, List<Event> further) {
    var events = new ArrayList<Event>(List.of(progress));
    events.addAll(further);
    return Effect()
        .persist(events)
        .thenRun(
            now -> {
              reader.release(now.offset());
              pump(now);
            });
  }

  private void releaseIfIdle() {
    if (backlog.size() == 0 && tracker.unsaved() == 0) {
      reader.releaseAll();
    }
  }

  // Dead letters

  private Effect<Event, OutboxState> deadLetter(Item item, String reason) {
    QueuedMessage message = item.message;
    node.trace().emit("outbox-dead-letter", "outbox", name, "message", message.id(), "why", reason);
    var events = new ArrayList<Event>();
    events.add(new Died(message, reason, item.attempts, node.wall().now()));
    item.unmapped.ifPresent(event -> events.add(mapper.store(message, event)));
    events.addAll(queuedBehindDeadLetters(backlog.removeQueue(item)));
    return save(takeProgress(), events);
  }

  /** Returns the events that put these items behind the dead letters of their keys. */
  private List<Event> queuedBehindDeadLetters(List<Item> items) {
    var events = new ArrayList<Event>();
    events.add(new Followed(items.stream().map(item -> item.message).toList()));
    items.forEach(
        item -> item.unmapped.ifPresent(event -> events.add(mapper.store(item.message, event))));
    return events;
  }

  private Effect<Event, OutboxState> unblock(
      OutboxState state, String key, Function<String, Revived> how, ActorRef<Boolean> replyTo) {
    Optional<String> blocked = state.blockedKey(key);
    if (blocked.isEmpty()) {
      return Effect().reply(replyTo, false);
    }
    Revived event = how.apply(blocked.get());
    return Effect()
        .persist(event)
        .thenRun(
            now -> {
              unblocked(now, event.key(), event.dropReason());
              replyTo.tell(true);
              pump(now);
            });
  }

  private Effect<Event, OutboxState> redriveAll(OutboxState state, ActorRef<Integer> replyTo) {
    List<String> keys = state.blockedKeys();
    return (keys.isEmpty() ? Effect().none() : Effect().persist(new AllRedriven()))
        .thenRun(
            now -> {
              keys.forEach(key -> unblocked(now, key, ""));
              replyTo.tell(keys.size());
              pump(now);
            });
  }

  private void unblocked(OutboxState state, String key, String dropReason) {
    node.trace().emit("outbox-revived", "outbox", name, "key", key, "dropped", dropReason);
    state.messages(key).forEach(backlog::addRedriven);
  }

  private Metrics metrics(OutboxState state) {
    Duration lag =
        backlog
            .oldest()
            .map(item -> Duration.between(item.message.at(), node.wall().now()))
            .filter(age -> !age.isNegative())
            .orElse(Duration.ZERO);
    Optional<String> full =
        Optional.of("troupe.outbox.max-waiting is reached").filter(it -> reader.isPaused());
    return new Metrics(
        state.sent() + tracker.unsaved(),
        backlog.size(),
        inFlight,
        lag,
        state.blockedKeys().size(),
        reader.problem().or(() -> full).or(backlog::problem));
  }
}
