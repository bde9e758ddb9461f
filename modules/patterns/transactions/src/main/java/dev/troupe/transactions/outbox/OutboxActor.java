package dev.troupe.transactions.outbox;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import dev.troupe.resilience.retry.RetryAfter;
import dev.troupe.text.Texts;
import dev.troupe.transactions.outbox.Backlog.Checkpoint;
import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.outbox.MessageMapper.Failed;
import dev.troupe.transactions.outbox.MessageMapper.Mapped;
import dev.troupe.transactions.outbox.MessageMapper.Skipped;
import dev.troupe.transactions.outbox.Outbox.DeadLetter;
import dev.troupe.transactions.outbox.Outbox.Status;
import dev.troupe.transactions.outbox.OutboxState.Advanced;
import dev.troupe.transactions.outbox.OutboxState.AllRedriven;
import dev.troupe.transactions.outbox.OutboxState.Died;
import dev.troupe.transactions.outbox.OutboxState.Event;
import dev.troupe.transactions.outbox.OutboxState.Followed;
import dev.troupe.transactions.outbox.OutboxState.Revived;
import dev.troupe.transactions.outbox.OutboxState.Sent;
import dev.troupe.transactions.outbox.Receipt.Refused;
import dev.troupe.transactions.outbox.Receipt.Taken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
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
 */
final class OutboxActor extends PersistentActor<OutboxActor.Command, Event, OutboxState> {

  private static final Duration RESTART_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RESTART_DELAY = Duration.ofSeconds(30);

  /** How often an idle outbox lets the journal discard untagged events. */
  private static final Duration RELEASE_INTERVAL = Duration.ofSeconds(10);

  /** A receiver cannot block a key for longer than this with one {@code Retry-After}. */
  private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  /** A failing payload function rarely recovers by itself, so it gets few attempts. */
  private static final int MAX_MAPPING_ATTEMPTS = 10;

  private static final int MAX_REASON_LENGTH = 1_000;

  sealed interface Command {}

  private record Read(JournalReader.Signal signal) implements Command {}

  /** The outcome of one attempt: a receipt or a failure. */
  private record Attempted(Item item, Receipt receipt, Throwable failure) implements Command {}

  private record RetryDue(Item item) implements Command {}

  private enum Tick implements Command {
    RESTART_READER,
    SAVE_PROGRESS,
    RELEASE
  }

  record GetStatus(ActorRef<Status> replyTo) implements Command {}

  record ListDeadLetters(ActorRef<List<DeadLetter>> replyTo) implements Command {}

  record Redrive(String key, ActorRef<Boolean> replyTo) implements Command {}

  record RedriveAll(ActorRef<Integer> replyTo) implements Command {}

  record Drop(String key, String reason, ActorRef<Boolean> replyTo) implements Command {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final NodeContext node;
  private final OutboxSettings settings;
  private final String name;
  private final MessageMapper mapper;
  private final Sink sink;
  private final TimeLimiter limiter;
  private final RandomGenerator random;
  private final JournalReader reader;
  private final Backlog backlog = new Backlog();

  /** Acknowledged by the sink, but not persisted yet. */
  private final List<Sent> sent = new ArrayList<>();

  private int inFlight;

  /** While the disk is full the actor restarts with backoff, which loses nothing. */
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
    this.sink = sink;
    this.limiter = new TimeLimiter(context.getSystem(), settings.patience(), 0);
    this.random = node.random("outbox-" + name);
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
    state.redriven().forEach(backlog::add);
    timers.startTimerWithFixedDelay(Tick.RELEASE, RELEASE_INTERVAL);
    reader.start(state.offset());
    pump(state);
  }

  private Effect<Event, OutboxState> handle(OutboxState state, Command command) {
    return switch (command) {
      case Read(var signal) -> read(state, signal);
      case Attempted attempt when backlog.isHead(attempt.item()) -> attempted(state, attempt);
      case RetryDue(Item item) when backlog.isHead(item) -> {
        backlog.retry(item);
        yield Effect().none().thenRun(this::pump);
      }
      case Tick.RESTART_READER -> Effect().none().thenRun(now -> reader.restart());
      case Tick.SAVE_PROGRESS ->
          sent.isEmpty() && progress(state).offset().equals(state.offset())
              ? Effect().none()
              : saveProgress(state, List.of());
      case Tick.RELEASE -> Effect().none().thenRun(now -> releaseIfIdle());
      case GetStatus(var replyTo) -> Effect().none().thenRun(now -> replyTo.tell(status(now)));
      case ListDeadLetters(var replyTo) ->
          Effect().none().thenRun(now -> replyTo.tell(now.deadLetters()));
      case Redrive(var key, var replyTo) -> unblock(state, new Revived(key, ""), replyTo);
      case Drop(var key, var reason, var replyTo) ->
          unblock(state, new Revived(key, Texts.cut(reason, MAX_REASON_LENGTH)), replyTo);
      case RedriveAll(var replyTo) -> redriveAll(state, replyTo);
      default -> Effect().none(); // refers to an item from before this actor was restarted
    };
  }

  // Reading

  private Effect<Event, OutboxState> read(OutboxState state, JournalReader.Signal signal) {
    var blocked = new ArrayList<Item>();
    boolean isReading =
        reader.handle(
            signal,
            (event, before) ->
                item(event)
                    .filter(item -> !state.isSettled(item.message))
                    .ifPresent(
                        item -> {
                          if (state.isBlocked(item.message.key())) {
                            blocked.add(item);
                          } else {
                            backlog.add(item, before, state.count() + sent.size());
                          }
                        }));
    if (!isReading) {
      String reason = reader.problem().orElseThrow();
      node.trace().emit("outbox-reads-nothing", "outbox", name, "why", reason);
      timers.startSingleTimer(Tick.RESTART_READER, RESTART_DELAY);
    }
    scheduleSave();
    return blocked.isEmpty()
        ? Effect().none().thenRun(this::pump)
        : saveProgress(state, followers(blocked));
  }

  private Optional<Item> item(EventEnvelope event) {
    return switch (mapper.map(event)) {
      case Mapped(var message) -> Optional.of(new Item(message));
      case Skipped() -> Optional.empty();
      case Failed failed -> {
        var item = new Item(failed.placeholder());
        item.unmapped = Optional.of(event);
        yield Optional.of(item);
      }
    };
  }

  // Sending

  /** Sends and reads as much as the limits allow. */
  private void pump(OutboxState state) {
    while (inFlight < settings.maxInFlight()) {
      Optional<Item> next = backlog.next();
      if (next.isEmpty()) {
        break;
      }
      inFlight++;
      attempt(state, next.get());
    }
    if (backlog.size() + state.blocked() < settings.maxWaiting()) {
      reader.requestMore();
    }
  }

  private void attempt(OutboxState state, Item item) {
    var mapping =
        item.unmapped
            .map(mapper::map)
            .or(() -> state.unmapped(item.message).map(mapper::retry))
            .orElseGet(() -> new Mapped(item.message));
    item.problem = Optional.empty();
    switch (mapping) {
      case Mapped(var message) -> {
        item.message = item.message.withPayload(message.payload());
        item.unmapped = Optional.empty();
        context.pipeToSelf(
            limiter.call(
                Deadline.in(node.monotonic(), settings.patience()),
                deadline -> sink.send(item.message, deadline)),
            (receipt, failure) -> new Attempted(item, receipt, failure));
      }
      case Skipped() -> context.getSelf().tell(new Attempted(item, new Taken(), null));
      case Failed failed -> {
        item.problem = Optional.of(failed.reason());
        context.getSelf().tell(new Attempted(item, null, null));
      }
    }
  }

  private Effect<Event, OutboxState> attempted(OutboxState state, Attempted attempt) {
    Item item = attempt.item();
    inFlight--;
    item.attempts++;
    return switch (attempt.receipt()) {
      case Taken taken -> {
        backlog.acknowledge(item);
        sent.add(new Sent(item.message.key(), item.message.sequence()));
        scheduleSave();
        yield Effect().none().thenRun(this::pump);
      }
      case Refused(String reason) -> deadLetter(state, item, String.valueOf(reason));
      case null -> failed(state, item, Optional.ofNullable(attempt.failure()).map(Guard::cause));
    };
  }

  private Effect<Event, OutboxState> failed(
      OutboxState state, Item item, Optional<Throwable> failure) {
    String reason = item.problem.or(() -> failure.map(Throwable::toString)).orElse("no receipt");
    if (item.attempts >= settings.maxAttempts()
        || item.problem.isPresent() && item.attempts >= MAX_MAPPING_ATTEMPTS) {
      return deadLetter(state, item, reason);
    }
    node.trace().emit("outbox-failed", "outbox", name, "message", item.message.id(), "why", reason);
    Duration backoff = settings.backoff().delay(item.attempts, random.nextDouble());
    Duration delay =
        failure
            .map(it -> it instanceof RetryAfter hint ? hint.retryAfter() : Duration.ZERO)
            .map(asked -> asked.compareTo(MAX_RETRY_AFTER) > 0 ? MAX_RETRY_AFTER : asked)
            .filter(asked -> asked.compareTo(backoff) > 0)
            .orElse(backoff);
    timers.startSingleTimer(item, new RetryDue(item), delay);
    return Effect().none().thenRun(this::pump);
  }

  // Progress

  private void scheduleSave() {
    if (!timers.isTimerActive(Tick.SAVE_PROGRESS)) {
      timers.startSingleTimer(Tick.SAVE_PROGRESS, settings.progressInterval());
    }
  }

  /** The offset stays before the oldest message that is neither sent nor part of the state. */
  private Advanced progress(OutboxState state) {
    Optional<Checkpoint> oldest = backlog.oldest().flatMap(item -> item.checkpoint);
    return new Advanced(
        oldest.map(Checkpoint::offset).orElse(reader.offset()),
        oldest.map(Checkpoint::settled).orElse(state.count() + sent.size()),
        List.copyOf(sent));
  }

  /** Persists the progress atomically with further events. */
  private Effect<Event, OutboxState> saveProgress(OutboxState state, List<Event> further) {
    var events = new ArrayList<Event>(List.of(progress(state)));
    events.addAll(further);
    sent.clear();
    return Effect()
        .persist(events)
        .thenRun(
            now -> {
              reader.release(now.offset());
              pump(now);
            });
  }

  private void releaseIfIdle() {
    if (backlog.size() == 0 && sent.isEmpty()) {
      reader.releaseAll();
    }
  }

  // Dead letters

  private Effect<Event, OutboxState> deadLetter(OutboxState state, Item item, String cause) {
    Message message = item.message;
    String reason = Texts.cut(cause, MAX_REASON_LENGTH);
    node.trace().emit("outbox-dead-letter", "outbox", name, "message", message.id(), "why", reason);
    var events = new ArrayList<Event>();
    events.add(new Died(message, reason, item.attempts, node.wall().now()));
    item.unmapped.ifPresent(event -> events.add(mapper.store(message, event)));
    events.addAll(followers(backlog.removeQueue(item)));
    return saveProgress(state, events);
  }

  /** Returns the events that put these items behind the dead letters of their keys. */
  private List<Event> followers(List<Item> items) {
    var events = new ArrayList<Event>();
    events.add(new Followed(items.stream().map(item -> item.message).toList()));
    items.forEach(
        item -> item.unmapped.ifPresent(event -> events.add(mapper.store(item.message, event))));
    return events;
  }

  private Effect<Event, OutboxState> unblock(
      OutboxState state, Revived event, ActorRef<Boolean> replyTo) {
    if (!state.isBlocked(event.key())) {
      return Effect().reply(replyTo, false);
    }
    return Effect()
        .persist(event)
        .thenRun(
            now -> {
              unblocked(now, event.key(), event.dropped());
              replyTo.tell(true);
              pump(now);
            });
  }

  private Effect<Event, OutboxState> redriveAll(OutboxState state, ActorRef<Integer> replyTo) {
    var keys = state.deadLetters().stream().map(letter -> letter.message().key()).toList();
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
    state.messages(key).forEach(backlog::add);
  }

  private Status status(OutboxState state) {
    Duration lag =
        backlog
            .oldest()
            .map(item -> Duration.between(item.message.at(), node.wall().now()))
            .filter(age -> !age.isNegative())
            .orElse(Duration.ZERO);
    Optional<String> full =
        Optional.of("troupe.outbox.max-waiting is reached").filter(it -> reader.isPaused());
    return new Status(
        state.sent() + sent.size(),
        backlog.size(),
        inFlight,
        lag,
        state.deadLetters().size(),
        reader.problem().or(() -> full).or(backlog::problem));
  }
}
