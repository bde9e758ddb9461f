package dev.troupe.core.runner;

import dev.troupe.core.actor.Actors;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of one step, service, queue, outbox or view, as the package describes. Keep it
 * outside an actor that can restart, because its calls outlive that actor. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Runner {
  /** A success can shorten the wait for a straggler, and does not reset the timer. */
  private static final long MAX_TIMER_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The kinds of calls that act on the outside world unasked. They wait during a {@link Pause}, and
   * have a {@link StageTracker}.
   */
  private static final List<String> UNATTENDED_KINDS =
      List.of("saga", "service", "job", "outbox", "outbox-workers");

  /** These calls wait too, because a recovered transaction is committed or rolled back unasked. */
  private static final String RESOURCE = "resource";

  private record LaneKey(String action, boolean isForRetries) {}

  final CallEnvironment environment;
  final String kind;
  final String name;
  final Turns turns;
  private final CallLimit limit;
  private final Lane defaultLane;
  private final Map<LaneKey, Lane> lanes = new LinkedHashMap<>();
  private final Gauges.Part open;
  private final Gauges.Part waiting;

  /** The unfinished calls of each item. Only the first is open or waits for a permit. */
  private final Map<String, SequencedSet<Call<?>>> byItem = new LinkedHashMap<>();

  private @Nullable CompletableFuture<Done> available;
  private boolean isTimerSet;
  private final Optional<Pause> pause;
  private final AtomicBoolean awaitsEndOfPause = new AtomicBoolean();

  /**
   * @param kind such as {@code job}. With the name, it tags the metrics, so use few combinations
   */
  public Runner(ActorSystem<?> system, String kind, String name, CallLimit limit) {
    this(system, kind, name, limit, Duration.ZERO);
  }

  /**
   * Creates a runner for functions that expect to be called one at a time. Their stages still
   * overlap.
   *
   * @param turn once a function has blocked for this long, the next one starts beside it
   */
  public Runner(ActorSystem<?> system, String kind, String name, CallLimit limit, Duration turn) {
    this.environment = CallEnvironment.INSTANCE.in(system);
    this.kind = kind;
    this.name = name;
    this.pause =
        isUnattended() || kind.equals(RESOURCE) ? Optional.of(Pause.of(system)) : Optional.empty();
    this.turns = new Turns(environment, turn);
    this.open = environment.gauges.open(kind, name);
    this.waiting = environment.gauges.waiting(kind, name);
    this.limit = limit;
    this.defaultLane = lane("");
  }

  boolean isUnattended() {
    return UNATTENDED_KINDS.contains(kind);
  }

  private synchronized Lane lane(String action) {
    return lanes.computeIfAbsent(
        new LaneKey(action, false),
        any -> new Lane(new Permits<>(limit, environment.clock.nanos())));
  }

  private synchronized Lane lane(String action, Attempt attempt) {
    Lane first = limit.isStrict() ? defaultLane : lane(action);
    if (limit.isStrict() || attempt.number() <= 1 || first.permits.isOverloaded()) {
      return first;
    }
    return lanes.computeIfAbsent(
        new LaneKey(action, true),
        any -> new Lane(first.permits.forRetries(environment.clock.nanos())));
  }

  /** Returns a node's open and waiting calls of sagas, services, jobs and outboxes. */
  public static List<Call<?>> unfinishedWork(ActorSystem<?> system) {
    return !system.hasExtension(CallEnvironment.INSTANCE)
        ? List.of()
        : CallEnvironment.INSTANCE.in(system).unfinished().stream()
            .filter(it -> UNATTENDED_KINDS.contains(it.kind()))
            .toList();
  }

  /** Makes a call that waits for no other and has no timeout, because its caller awaits it. */
  public static <T extends @Nullable Object> Call<T> callAlone(
      ActorSystem<?> system,
      String kind,
      String step,
      String item,
      Callable<? extends CompletionStage<T>> code) {
    return new Runner(system, kind, step, CallLimit.NONE)
        .callAsync(new Attempt(item, step, 1, Actors.MAX_DELAY), code);
  }

  /** Returns a copy of a notification, such as of a lost lock, whose listeners may block. */
  public static CompletionStage<Done> notification(
      ActorSystem<?> system, String kind, String item, CompletionStage<Done> source) {
    var copy = new CompletableFuture<Done>();
    if (source.toCompletableFuture().isDone()) {
      copy.complete(Done.done());
    } else {
      source
          .thenCompose(
              done ->
                  callAlone(
                          system,
                          kind,
                          "notify",
                          item,
                          () -> CompletableFuture.completedStage(copy.complete(done)))
                      .result())
          .exceptionally(terminated -> copy.complete(Done.done()));
    }
    return copy;
  }

  /** Calls a function that returns its result, once its item and a permit are free. */
  public <T extends @Nullable Object> Call<T> call(Attempt attempt, Callable<T> code) {
    return callAsync(attempt, () -> CompletableFuture.completedStage(code.call()));
  }

  /** Like {@link #call}, for a function that returns a stage. It may block too. */
  public <T extends @Nullable Object> Call<T> callAsync(
      Attempt attempt, Callable<? extends CompletionStage<T>> code) {
    return submit(new Call<T>(this, defaultLane, attempt, false, steps -> code.call()));
  }

  /**
   * Like {@link #callAsync}, for one of a few actions that can fail independently, such as charges
   * and refunds. An adaptive limit applies separately to the first attempts and to the retries of
   * each action, unless its dependency is overloaded. A strict one applies to all calls together.
   */
  public <T extends @Nullable Object> Call<T> callAction(
      String action, Attempt attempt, Callable<? extends CompletionStage<T>> code) {
    return submit(new Call<T>(this, lane(action, attempt), attempt, false, steps -> code.call()));
  }

  /**
   * Calls a function without side effects. Its late result would be of no use, so it is interrupted
   * and abandoned as soon as a step times out. The caller reports that.
   */
  public <T> Call<T> compute(Attempt attempt, Function<Steps, T> code) {
    return submit(
        new Call<T>(
            this,
            defaultLane,
            attempt,
            true,
            steps -> CompletableFuture.completedStage(code.apply(steps))));
  }

  private <T extends @Nullable Object> Call<T> submit(Call<T> call) {
    synchronized (this) {
      var calls = byItem.computeIfAbsent(call.attempt().item(), any -> new LinkedHashSet<>());
      calls.add(call);
      if (calls.size() == 1) {
        awaitPermit(call);
      }
    }
    if (!environment.register(call)) {
      call.withdraw();
    }
    dispatch();
    return call;
  }

  private void awaitPermit(Call<?> call) {
    call.lane.add(call);
  }

  /** Returns the first attempts that wait for a permit of this action. */
  public synchronized Backlog backlog(String action) {
    Lane lane = limit.isStrict() ? defaultLane : lane(action);
    return lane.permits.backlog(lane.waiting.firstAttempts(), environment.clock.nanos());
  }

  /** Returns whether a call of another item would start at once. */
  public synchronized boolean isAvailable() {
    return !isPaused()
        && defaultLane.waiting.isEmpty()
        && defaultLane.permits.isAvailable(environment.clock.nanos());
  }

  /**
   * Returns whether a caller that fetches its items should now take the newest; see {@link
   * CallLimit}.
   */
  public synchronized boolean isNextAProbe() {
    return defaultLane.permits.isNextAProbe();
  }

  /**
   * Returns whether a caller that fetches its items should take a retry only if nothing else waits.
   */
  public synchronized boolean prefersFirstAttempt() {
    return defaultLane.waiting.prefersFirstAttempt(environment.clock.nanos());
  }

  /** Returns how many items a caller may fetch at once if {@link #isAvailable} is true. */
  public synchronized int availablePermits() {
    return Math.max(1, defaultLane.permits.free());
  }

  /** Completes when {@link #isAvailable} is true, for a caller that fetches its items. */
  public CompletionStage<Done> whenAvailable() {
    CompletionStage<Done> stage;
    synchronized (this) {
      if (available == null) {
        available = new CompletableFuture<>();
      }
      stage = available;
    }
    dispatch();
    return stage;
  }

  /** Frees the permit and the item of a call. {@link #dispatch} must follow. */
  synchronized void release(Call<?> call, boolean hasSucceeded) {
    environment.unregister(call);
    call.lane.release(call, hasSucceeded, environment.clock.nanos());
    var calls = Objects.requireNonNull(byItem.get(call.attempt().item()));
    boolean wasFirst = calls.getFirst().equals(call);
    calls.remove(call);
    if (calls.isEmpty()) {
      byItem.remove(call.attempt().item());
    } else if (wasFirst) {
      awaitPermit(calls.getFirst());
    }
  }

  /** Frees the permit of a call without lowering the limit. {@link #release} must follow. */
  synchronized void refused(Call<?> call) {
    call.lane.permits.releaseRefused(call);
  }

  /** Returns whether the limit has newly fallen to half. */
  synchronized boolean hasLimitHalved(Lane lane) {
    return lane.permits.hasNewlyHalved();
  }

  /** Starts the calls that can start. No other code runs while the lock is held. */
  void dispatch() {
    if (isPaused()) {
      dispatchAfterPause();
      return;
    }

    CompletableFuture<Done> notified = null;
    synchronized (this) {
      long now = environment.clock.nanos();
      lanes.values().forEach(lane -> grantPermits(lane, now));
      if (defaultLane.permits.isAvailable(now)) {
        notified = available;
        available = null;
      } else if (available != null) {
        awaitStraggler(defaultLane, now);
      }
      updateGauges();
    }
    turns.startNext();
    if (notified != null) {
      notified.complete(Done.done());
    }
  }

  private void grantPermits(Lane lane, long now) {
    while (!lane.waiting.isEmpty() && lane.permits.isAvailable(now)) {
      Call<?> call = lane.waiting.take(now);
      lane.permits.acquire(call, Actors.capped(call.attempt().timeout()).toNanos(), now);
      turns.add(call);
    }
    if (!lane.waiting.isEmpty()) {
      awaitStraggler(lane, now);
    }
  }

  private void updateGauges() {
    int openCalls = 0;
    int waitingCalls = 0;
    for (Lane lane : lanes.values()) {
      openCalls += lane.permits.open();
      waitingCalls += lane.waiting.size();
    }
    open.set(openCalls);
    waiting.set(waitingCalls);
  }

  private boolean isPaused() {
    return pause.isPresent() && pause.get().isOn();
  }

  private void dispatchAfterPause() {
    synchronized (this) {
      updateGauges();
    }
    if (!awaitsEndOfPause.getAndSet(true)) {
      pause
          .orElseThrow()
          .whenOver()
          .thenRun(
              () -> {
                awaitsEndOfPause.set(false);
                dispatch();
              });
    }
  }

  private void awaitStraggler(Lane lane, long now) {
    if (!isTimerSet) {
      lane.permits.nanosUntilAvailable(now).ifPresent(this::dispatchAfter);
    }
  }

  private void dispatchAfter(long nanos) {
    isTimerSet = true;
    environment.schedule(
        Duration.ofNanos(Math.min(nanos, MAX_TIMER_NANOS)).plusMillis(1),
        () -> {
          synchronized (this) {
            isTimerSet = false;
          }
          dispatch();
        });
  }
}
