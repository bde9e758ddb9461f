package dev.troupe.replication.hints;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.replication.antientropy.MarkedRepair;
import dev.troupe.replication.hints.Hints.Event;
import dev.troupe.replication.hints.Hints.KeysLeftOver;
import dev.troupe.replication.hints.Hints.LeftOver;
import dev.troupe.replication.hints.Hints.PageClosed;
import dev.troupe.replication.hints.Hints.PageOpened;
import dev.troupe.replication.hints.Hints.PageSealed;
import dev.troupe.replication.hints.Hints.TargetFigures;
import dev.troupe.replication.hints.Target.Command;
import dev.troupe.replication.store.StoreStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/**
 * Stores and replays the hints for one target. New hints go to the open page, and the oldest page
 * is replayed. This actor persists only the list of pages and the marks, which takes three events
 * per page.
 */
final class TargetActor extends PersistentActor<Command, Wire, TargetState> {

  private static final Duration TICK = Duration.ofMillis(100);

  /** Marks only wait for anti-entropy, often for as long as the target is away. */
  private static final Duration MARKS_TICK = Duration.ofSeconds(1);

  private static final int SNAPSHOT_EVERY = 200;

  private final NodeContext node;
  private final NodeId target;
  private final HintsSettings settings;
  private final HintsContext shared;
  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Delivery delivery;
  private final Intake intake;
  private final ReplayRateLimiter rateLimiter;
  private Optional<PageReading> reading = Optional.empty();
  private boolean away;
  private boolean departed;

  /** Whether a replay has timed out, and the target has given no sign of life since. */
  private boolean silent;

  /** No hint is sent before this time, in monotonic nanoseconds. A timeout moves it. */
  private long notBefore;

  /** Anti-entropy is not asked again before this time, in monotonic nanoseconds. */
  private long nextRepairRequest;

  /** Since when hints or marks have waited without progress, in monotonic nanoseconds. */
  private OptionalLong waitingSince = OptionalLong.empty();

  /** The first unused request id. It spans pages, so that a late reply settles no other hint. */
  private long requests;

  /** The number of page actors spawned, which makes their names unique. */
  private long children;

  /**
   * A restarted node sends heartbeats before its replica responds. Until then, retries do not
   * pause.
   */
  private long startingUntil = Long.MIN_VALUE;

  static Behavior<Command> create(HintsContext shared, NodeId target) {
    return Actors.withTimers((context, timers) -> new TargetActor(shared, target, context, timers));
  }

  private TargetActor(
      HintsContext shared,
      NodeId target,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    super(
        PersistenceId.of("hints", shared.node().id() + "/" + target),
        context,
        SNAPSHOT_EVERY,
        shared.plugins());
    timers.startSingleTimer(new Target.Tick(), TICK);
    this.shared = shared;
    this.node = shared.node();
    this.target = target;
    this.settings = shared.settings();
    this.context = context;
    this.timers = timers;
    this.intake = new Intake(settings);
    this.rateLimiter = new ReplayRateLimiter(settings.bytesPerSecond());
    this.delivery = new Delivery(node, target, shared.ring(), context);
  }

  @Override
  public TargetState emptyState() {
    return new TargetState(settings.maxMarks(), shared.ring()::partition);
  }

  @Override
  protected EventHandler<TargetState, Wire> applyEvent() {
    return TargetState::apply;
  }

  @Override
  public CommandHandler<Command, Wire, TargetState> commandHandler() {
    return this::handle;
  }

  /** A page fails only if the disk does. That fails this actor, and with it the node. */
  @Override
  protected SignalHandlerBuilder<TargetState> onSignals(SignalHandlerBuilder<TargetState> signals) {
    return onChildTerminated(signals, state -> {}, this::failWithChild);
  }

  private Effect<Wire, TargetState> handle(TargetState state, Command command) {
    switch (command) {
      case Target.Keep keep -> intake.take(keep, state.sealedBytes());
      case Target.Appended appended -> {
        int stored = intake.appended();
        node.trace().emit("hints-stored", "target", target.name(), "hints", stored);
      }
      case Target.Loaded(var slot, var hints) ->
          reading.orElseThrow().loaded(new Replay(hints, settings, rateLimiter, requests));
      case Target.Erased erased -> reading.orElseThrow().erased();
      case Target.Acknowledged(var request) -> {
        waitingSince = OptionalLong.empty();
        silent = false;
        replay().ifPresent(replay -> replay.acknowledged(request, now()));
      }
      case Target.Transferred(var request) -> {
        silent = false;
        replay().ifPresent(replay -> replay.transferred(request, now()));
      }
      case Target.Away gone -> {
        away = true;
        replay().ifPresent(Replay::restart);
        // If a handover is sending to the target itself, it moves on to the next candidate.
        if (!delivery.isToOtherNode()) {
          delivery.nextRecipient();
        }
      }
      case Target.Back back -> {
        away = false;
        startingUntil = now() + settings.retry().toNanos();
        silent = false;
        notBefore = now();
      }
      case Target.HandOver handOver -> {
        delivery.leave(handOver);
        notBefore = now();
        if (silent && !delivery.isToOtherNode()) { // A shutdown is short, so try the target last.
          replay().ifPresent(Replay::restart);
          delivery.nextRecipient();
        }
      }
      case Target.GetFigures(var replyTo) -> replyTo.tell(figures(state));
      case Target.GetLeftOver(var replyTo) -> {
        var marks = state.marks();
        replyTo.tell(
            new LeftOver(target, List.copyOf(marks.keys()), List.copyOf(marks.partitions())));
      }
      case Target.Departed(var isDeparted) -> departed = isDeparted;
      case Target.Repaired(var expired) -> {
        // Keys that were marked after the request may not have been repaired.
        if (expired == state.expired() && state.marks().size() > 0) {
          return Effect().persist(new Target.MarksCleared());
        }
      }
      case Target.Tick tick -> {
        long waiting = figures(state).waiting();
        node.trace().measure("hints-waiting", "target", target.name(), "hints", waiting);
        reportStall(waiting + state.marks().size());
        requestRepair(state);
      }
      case Target.Continue next -> {}
    }
    delivery.reportIfDone(
        state.pages().isEmpty() && intake.isIdle(), () -> figures(state).waiting());
    tickWhileBusy(state, command instanceof Target.Tick);
    return next(state, command instanceof Target.Tick);
  }

  /**
   * Most targets have no hints most of the time, and then need no timer. Any other command than a
   * tick may report the target's return, so the next tick follows it soon.
   */
  private void tickWhileBusy(TargetState state, boolean afterTick) {
    boolean hasHints = !state.pages().isEmpty() || !intake.isIdle() || intake.unmarked() > 0;
    boolean hasMarks = state.marks().size() > 0;
    if (hasMarks && !hasHints && afterTick) {
      timers.startSingleTimer("marks", new Target.Tick(), MARKS_TICK);
    } else if ((hasHints || hasMarks) && !timers.isTimerActive(new Target.Tick())) {
      timers.startSingleTimer(new Target.Tick(), TICK);
    }
  }

  private void reportStall(long backlog) {
    long since = waitingSince.orElse(now());
    waitingSince = backlog > 0 ? OptionalLong.of(since) : OptionalLong.empty();
    boolean isStalled = now() - since > StoreStatus.MAX_HINT_STALL.toNanos();
    shared.stalled().accept(target, isStalled ? backlog : 0);
  }

  private void requestRepair(TargetState state) {
    if (state.marks().size() > 0 && (departed || !away) && now() >= nextRepairRequest) {
      nextRepairRequest = now() + settings.retry().toNanos();
      var self = context.getSelf();
      var repaired = new Target.Repaired(state.expired());
      var partitions = state.marks().allPartitions(shared.ring()::partition);
      shared.antiEntropy().accept(new MarkedRepair(target, partitions, () -> self.tell(repaired)));
    }
  }

  /** A node that left the ring needs no hints: its successors copied from the other replicas. */
  private void deliver(Replay.Send send) {
    if (departed) {
      context.getSelf().tell(new Target.Transferred(send.request()));
    } else {
      delivery.send(send);
    }
  }

  /**
   * Takes the next step. After persisting an event, the actor sends itself {@link Target.Continue}.
   */
  private Effect<Wire, TargetState> next(TargetState state, boolean tick) {
    boolean isReplayable = canSend() && reading.isEmpty();
    var event = intake.next(state, tick, isReplayable, node.wall().now()).or(() -> read(state));
    if (event.isEmpty()) {
      return Effect().none();
    }
    return Effect().persist(event.get()).thenRun(after -> afterPersist(event.get()));
  }

  private void afterPersist(Event event) {
    switch (event) {
      case KeysLeftOver(var keys) -> {
        intake.marked(keys);
        node.trace().emit("hints-left-over", "target", target.name(), "keys", keys.size());
      }
      case PageOpened(var slot) -> intake.opened(slot, spawnPage(slot, false));
      case PageSealed(var slot, var hints, var bytes, var newest) -> intake.sealed(slot);
      case PageClosed(var slot, var replayed) -> {
        int transferred = replay().orElseThrow().transferred();
        reading = Optional.empty();
        traceClosedPage(replayed - transferred, transferred);
      }
    }
    context.getSelf().tell(new Target.Continue());
  }

  /** A page whose hints have all expired counts as a replay of none. */
  private void traceClosedPage(int delivered, int transferred) {
    if (transferred > 0) {
      node.trace().emit("hints-transferred", "target", target.name(), "hints", transferred);
    }
    if (delivered > 0 || transferred == 0) {
      node.trace().emit("hints-replayed", "target", target.name(), "hints", delivered);
    }
  }

  /** Continues with the page that is being replayed, or loads the next one. */
  private Optional<Event> read(TargetState state) {
    if (reading.isEmpty()) {
      reading = toRead(state).map(slot -> new PageReading(slot, spawnPage(slot, true)));
      return Optional.empty();
    }
    PageReading page = reading.get();
    if (page.replay().isEmpty()) {
      return Optional.empty();
    }
    if (state.page(page.slot).orElseThrow().seal().isEmpty()) {
      return Optional.of(new OpenPage(page.slot).with(page.replay().get().hints()).sealed());
    }
    if (page.slot != state.pages().getFirst().slot()) { // It was loaded only to be sealed.
      page.release();
      reading = Optional.empty();
      return Optional.empty();
    }
    replay(page.replay().get());
    return page.replay().get().isDone() ? page.close() : Optional.empty();
  }

  /**
   * Returns a page that a crash left open, or else the oldest page if it can be sent or has
   * expired.
   */
  private Optional<Integer> toRead(TargetState state) {
    boolean due = canSend() || state.isOldestExpired(node.wall().now(), settings.window());
    return state.pages().stream()
        .filter(page -> page.seal().isEmpty() && !intake.isOpen(page.slot()))
        .findFirst()
        .or(() -> state.pages().stream().limit(due ? 1 : 0).findFirst())
        .map(TargetSnapshot.Page::slot)
        .filter(slot -> !intake.isOpen(slot));
  }

  private void replay(Replay replay) {
    if (canSend()) {
      replay.send(now(), node.wall().now()).forEach(this::deliver);
      requests = replay.nextRequest();
    } else {
      replay.expire(node.wall().now());
    }
    if (replay.hasTimedOut(now())) {
      replay.restart();
      boolean retriesAtOnce = delivery.nextRecipient() || now() < startingUntil;
      notBefore = retriesAtOnce ? now() : now() + settings.retry().toNanos();
      silent = true;
    }
  }

  private boolean canSend() {
    return departed || (delivery.isToOtherNode() || !away) && now() >= notBefore;
  }

  private Optional<Replay> replay() {
    return reading.flatMap(PageReading::replay);
  }

  private TargetFigures figures(TargetState state) {
    return new TargetFigures(
        target,
        state.sealedHints() + intake.openHints() - replay().map(Replay::settled).orElse(0),
        state.sealedBytes() + intake.openBytes(),
        state.stored() + intake.openHints(),
        state.replayed() + replay().map(Replay::replayed).orElse(0),
        state.expired() + intake.unmarked(),
        state.marks().size());
  }

  private ActorRef<PageActor.Command> spawnPage(int slot, boolean isRead) {
    var self = context.getSelf();
    Behavior<PageActor.Command> page =
        Behaviors.setup(
            it ->
                new PageActor(it, node.id() + "/" + target, slot, self, isRead, shared.plugins()));
    return Actors.spawnWatched(context, page, "page-" + ++children);
  }

  private long now() {
    return node.monotonic().nanos();
  }

  @Override
  public SnapshotAdapter<TargetState> snapshotAdapter() {
    return snapshotsAs(
        TargetSnapshot.class, TargetState::snapshot, snapshot -> emptyState().restore(snapshot));
  }
}
