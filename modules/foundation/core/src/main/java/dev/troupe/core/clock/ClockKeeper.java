package dev.troupe.core.clock;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.time.hybrid.HybridTime;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/** Persists an upper bound of the node's hybrid clock, and signals when the clock may be used. */
final class ClockKeeper extends PersistentActor<ClockKeeper.Tick, ClockKeeper.Bound, Long> {

  /** How far ahead of the clock the bound is. It is advanced once per {@code PACE}. */
  private static final Duration AHEAD = Duration.ofSeconds(2);

  private static final Duration PACE = Duration.ofSeconds(1);
  private static final int MAX_STASHED = 10_000;
  private static final int SNAPSHOT_EVERY = 100;

  enum Tick {
    NOW
  }

  private enum Ready {
    READY
  }

  /**
   * @param packed a {@link HybridTime} later than every timestamp issued so far
   */
  record Bound(long packed) implements Wire {}

  private final NodeContext node;
  private final HybridClock clock;
  private final TimerScheduler<Tick> timers;
  private final ActorRef<Object> waiting;
  private boolean begun;

  @SuppressWarnings("unchecked") // stashed messages were sent to an ActorRef<T>
  static <T> Behavior<T> before(
      NodeContext node, HybridClock clock, Function<HybridClock, Behavior<T>> actor) {
    return Behaviors.<Object>setup(
            context ->
                Behaviors.withStash(
                    MAX_STASHED,
                    stash -> {
                      Actors.spawnWatched(context, create(node, clock, context.getSelf()), "clock");
                      clock.follow(
                          context.getSystem()); // stashed messages must advance the clock too
                      return waiting(
                          stash, () -> (Behavior<Object>) (Behavior<?>) actor.apply(clock));
                    }))
        .narrow();
  }

  private static Behavior<Object> waiting(
      StashBuffer<Object> stash, Supplier<Behavior<Object>> start) {
    return Behaviors.receive(Object.class)
        .onMessageEquals(Ready.READY, () -> stash.unstashAll(start.get()))
        .onAnyMessage(
            message -> {
              stash.stash(message);
              return Behaviors.same();
            })
        .build();
  }

  private static Behavior<Tick> create(
      NodeContext node, HybridClock clock, ActorRef<Object> waiting) {
    return Actors.withTimers(
        (context, timers) -> new ClockKeeper(context, node, clock, timers, waiting));
  }

  private ClockKeeper(
      ActorContext<Tick> context,
      NodeContext node,
      HybridClock clock,
      TimerScheduler<Tick> timers,
      ActorRef<Object> waiting) {
    super(PersistenceId.of("clock", node.id().name()), context, SNAPSHOT_EVERY);
    this.node = node;
    this.clock = clock;
    this.timers = timers;
    this.waiting = waiting;
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  protected EventHandler<Long, Bound> applyEvent() {
    return (before, bound) -> bound.packed();
  }

  /** The first bound is on disk before any timestamp is issued. */
  @Override
  public CommandHandler<Tick, Bound, Long> commandHandler() {
    return (bound, tick) -> {
      clock.check();
      if (!begun) {
        clock.atLeast(new HybridTime(bound));
      }
      HybridTime next = clock.neverLaterWithin(AHEAD);
      return Effect().persist(new Bound(next.packed())).thenRun(state -> begin());
    };
  }

  private void begin() {
    if (!begun) {
      begun = true;
      clock.begin();
      waiting.tell(Ready.READY);
    }
  }

  @Override
  protected SignalHandlerBuilder<Long> onSignals(SignalHandlerBuilder<Long> signals) {
    return signals
        .onSignal(RecoveryCompleted.instance(), this::recovered)
        .onSignal(PostStop.instance(), state -> clock.end());
  }

  /**
   * After a quick restart, waits for the wall clock to reach the bound, because other nodes would
   * reject timestamps that far ahead. If the wall clock was set back, the wait is capped and the
   * hybrid clock continues from the bound.
   */
  private void recovered(Long bound) {
    long left = new HybridTime(bound).millis() - node.wall().now().toEpochMilli();
    var wait = Duration.ofMillis(Math.clamp(left, 0, AHEAD.toMillis() + clock.maxOffset()));
    timers.startTimerWithFixedDelay(Tick.NOW, wait, PACE);
  }
}
