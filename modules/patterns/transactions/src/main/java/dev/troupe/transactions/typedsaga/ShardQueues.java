package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.admission.Admission;
import dev.troupe.core.admission.SendWindow;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.settings.Keys;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.SagaOrchestrator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * Where a node's starts and reads of one definition wait for their turn. Each shard has its own
 * queues, so one that is moving blocks no other. Thread-safe.
 *
 * <p>A run skips these queues while the node has few open runs, and then needs one request instead
 * of two. The node allows at least 64 open runs for every 10 s of the run's timeout, up to a tenth
 * of {@code max-pending-starts}, which is 1,000 by default.
 */
final class ShardQueues {
  private static final String LIMIT = "troupe.saga.max-pending-starts";
  private static final PerSystem<Map<String, ShardQueues>> BY_DEFINITION =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  private static final int MIN_RUNS_IN_FLIGHT = 64;

  /** Even a cold node is assumed to finish that many runs in this time. */
  private static final Duration TIME_FOR_MIN_RUNS = Duration.ofSeconds(10);

  /** For all shards together. It is half as many, because a queued run needs a second request. */
  private static final int MIN_QUEUED_IN_FLIGHT = MIN_RUNS_IN_FLIGHT / 2;

  private static final int MAX_READS = 10_000;

  private record Lane(Admission admission, SendWindow window, Resends resends) {}

  private final Placement placement;
  private final String definition;
  private final int limit;
  private final int configuredShards;
  private final AtomicInteger pendingStarts = new AtomicInteger();
  private final AtomicInteger pendingRuns = new AtomicInteger();
  private final OpenStarts openStarts;
  private final Map<String, Lane> lanes = new ConcurrentSkipListMap<>();

  /** For the starts that are answered with their saga's outcome. None waits for room here. */
  private final Lane runs;

  private ShardQueues(String definition, Placement placement) {
    var system = placement.system();
    this.placement = placement;
    this.definition = definition;
    this.openStarts = new OpenStarts(system);
    this.limit = new Keys(system.settings().config()).integer(LIMIT, 1, Integer.MAX_VALUE);
    this.configuredShards = Math.max(1, system.settings().config().getInt("troupe.saga.shards"));
    this.runs = newLane(MIN_RUNS_IN_FLIGHT, open -> false, Resends.ofRuns(system));
  }

  static ShardQueues of(String definition, Placement placement) {
    return BY_DEFINITION
        .in(placement.system())
        .computeIfAbsent(definition, any -> new ShardQueues(definition, placement));
  }

  /**
   * Returns whether a start may stay unanswered until its saga has finished. The window cannot tell
   * slow steps from an overload, so it does not hold back a run that has time for all open ones.
   */
  boolean mayAwait(Duration timeout) {
    long inTime = MIN_RUNS_IN_FLIGHT * timeout.toSeconds() / TIME_FOR_MIN_RUNS.toSeconds();
    long room = Math.max(runs.window().size(), inTime);
    return pendingStarts.get() < limit && pendingRuns.get() < Math.min(room, limit / 10);
  }

  /** See {@link OpenStarts#after}. */
  <R> CompletionStage<R> afterStart(RequestKey id, Supplier<CompletionStage<R>> send) {
    return openStarts.after(id, send);
  }

  /**
   * Sends a start in its turn, or fails with {@link UnavailableException}.
   *
   * @param prepare is called once the start is admitted, and returns how to send it
   */
  <R> CompletionStage<R> start(
      Resender actor,
      RequestKey id,
      SagaStarts.Request<?> request,
      Callable<CompletionStage<Function<Resender, CompletionStage<R>>>> prepare) {
    // How long a whole saga takes says nothing about the load, so it needs no admission.
    if (request.awaits()) {
      return enqueue(actor, id, request, runs, prepare);
    }
    Lane lane = laneOf("start", id, this::isFull);
    return lane.admission()
        .run(request.timeout(), () -> enqueue(actor, id, request, lane, prepare));
  }

  /** Sends a read in its turn, or fails with {@link UnavailableException}. */
  <R> CompletionStage<R> read(
      Resender actor, RequestKey id, Function<Resender, CompletionStage<R>> send) {
    Lane lane = laneOf("read", id, open -> open >= MAX_READS);
    return lane.admission()
        .run(
            Resender.TIMEOUT,
            () -> afterStart(id, () -> inTurn(actor, lane, Resender.TIMEOUT, send)));
  }

  private <R> CompletionStage<R> inTurn(
      Resender actor, Lane lane, Duration timeout, Function<Resender, CompletionStage<R>> send) {
    Callable<CompletionStage<R>> request = () -> send.apply(actor.among(lane.resends()));
    return lane.equals(runs)
        ? lane.window().sendNow(actor.call(), request)
        : lane.window().send(timeout, actor.call(), request);
  }

  private <R> CompletionStage<R> enqueue(
      Resender actor,
      RequestKey id,
      SagaStarts.Request<?> request,
      Lane lane,
      Callable<CompletionStage<Function<Resender, CompletionStage<R>>>> prepare) {
    if (isFull(lane.admission().open())) {
      return CompletableFuture.failedStage(
          lane.admission().reject("this node has reached " + LIMIT + " = " + limit));
    }

    // A run is resent as a plain start, whose reply does not await the outcome.
    var resendNow = new CompletableFuture<Done>();
    Runnable hurry = request.awaits() ? () -> resendNow.complete(Done.done()) : () -> {};
    Runnable release = count(request.awaits(), openStarts.add(id, hurry));
    var _ = actor.call().whenComplete((reply, failure) -> release.run());
    return Callbacks.stage(prepare)
        .thenCompose(
            send -> inTurn(actor.resendingOn(resendNow), lane, request.deadline().left(), send))
        .whenComplete((reply, failure) -> release.run());
  }

  /** If other shards have used up the limit, one that has few starts still gets them. */
  private boolean isFull(int openInLane) {
    return pendingStarts.get() >= limit && openInLane > limit / 100;
  }

  /** Counts a pending start, and returns the action that ends it. Only its first call counts. */
  private Runnable count(boolean isRun, Runnable onEnd) {
    var counters = isRun ? List.of(pendingStarts, pendingRuns) : List.of(pendingStarts);
    counters.forEach(AtomicInteger::incrementAndGet);
    var hasEnded = new AtomicBoolean();
    return () -> {
      if (!hasEnded.getAndSet(true)) {
        counters.forEach(AtomicInteger::decrementAndGet);
        onEnd.run();
      }
    };
  }

  private Lane laneOf(String kind, RequestKey id, IntPredicate isFull) {
    int shards = placement.partitionCount("saga-" + definition).orElse(configuredShards);
    return lanes.computeIfAbsent(
        SagaOrchestrator.shard(id, shards) + "/" + shards + "/" + kind,
        any ->
            newLane(
                Math.max(2, MIN_QUEUED_IN_FLIGHT / shards),
                isFull,
                Resends.ofPrompt(placement.system())));
  }

  private Lane newLane(int minInFlight, IntPredicate isFull, Resends resends) {
    var admission =
        new Admission(placement.system(), "saga " + definition, isFull, 2 * minInFlight);
    var window =
        new SendWindow(
            placement.system(),
            minInFlight,
            () -> admission.reject("its shard has not answered the earlier ones in time"),
            admission::isShedding);
    return new Lane(admission, window, resends);
  }
}
