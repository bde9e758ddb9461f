package dev.troupe.coordination.extension;

import dev.troupe.consensus.extension.GroupCalls;
import dev.troupe.consensus.extension.RaftGroup;
import dev.troupe.consensus.extension.Stages;
import dev.troupe.consensus.extension.Tasks;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Inbox;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.jobs.WorkerSettings;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.calendar.OpenRequests;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OpenedQueues;
import dev.troupe.core.extension.RecordedUses;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.runner.ShutdownDrain;
import dev.troupe.core.runner.StageTracker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Props;
import org.apiguardian.api.API;

/**
 * The Pekko extension for locks, keys, job queues and rate limits. Thread-safe. Its stages fail
 * with a {@link dev.troupe.core.extension.TroupeException}. Cancelling one withdraws a change that
 * has not been sent yet. The functions that you pass may block, unless they create an actor.
 *
 * <p>Every voter must start it, by a call or by listing {@link Id} in {@code
 * pekko.actor.typed.library-extensions}. Coordinated shutdown releases what it holds.
 *
 * <p><b>Backpressure.</b> On each node, up to 10,000 changes wait to be sent to the group, and more
 * are rejected. Renewals, and changes that free something, each have a further capacity of 10,000.
 * Renewals, and the claims and completions of workers, also overtake the other waiting changes.
 * Waiting writes of keys and jobs share a log entry.
 *
 * <p><b>Overload.</b> While enqueues or calls of {@link KeyValues} keep arriving faster than the
 * group can answer them in time, the excess fails at once with {@link
 * dev.troupe.core.extension.UnavailableException}. Locks, leases, workers and {@link #ask} are not
 * shed.
 */
@API(status = API.Status.STABLE)
public final class CoordinationService implements Extension {

  /** The extension's id, for Pekko's configuration. */
  public static final class Id extends ExtensionId<CoordinationService> {
    private static final Id INSTANCE = new Id();

    private Id() {}

    public static Id getInstance() {
      return INSTANCE;
    }

    @Override
    public CoordinationService createExtension(ActorSystem<?> system) {
      return new CoordinationService(system);
    }
  }

  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

  final CoordinationSettings settings;
  final Tasks tasks;

  /** They drain in an earlier phase, since a job may use locks. */
  final Tasks workers;

  /** Completes when the workers' phase is over, so that they return the jobs that still run. */
  final CompletableFuture<Done> drained = new CompletableFuture<>();

  final GroupCalls enqueues;
  final GroupCalls gets;
  final GroupCalls puts;
  final GroupCalls deletes;
  final GroupCalls updates;
  final OpenRequests openEnqueues;
  final AtomicLong workersStarted = new AtomicLong();
  final double clockDrift;
  private final WorkerSettings workerSettings;
  private final RaftGroup group;
  private final Inbox inbox;
  private final Coordination protocol;

  private CoordinationService(ActorSystem<?> system) {
    var shared = Coordination.shared(system);
    var node = shared.node();
    var client = shared.group();
    settings = CoordinationSettings.from(system.settings().config());
    tasks = new Tasks(system, Coordination.GROUP);
    workers = new Tasks(system, "jobs");
    group = new RaftGroup(system, node, Coordination.GROUP);
    enqueues = group.changes(settings.timeout());
    gets = group.reads(settings.timeout());
    puts = group.changes(settings.timeout());
    deletes = group.changes(settings.timeout());
    updates = group.changes(settings.timeout());
    openEnqueues = new OpenRequests(system, "a job that is being enqueued");
    inbox = new Inbox(client);
    workerSettings = WorkerSettings.from(system.settings().config());
    clockDrift = group.settings().timing().drift();
    // Its own lease holder, because singletons and shards need their leases in later phases.
    var holder = LeaseHolder.create(node, client, settings.lease(), clockDrift);
    var leases = OwnThreads.start(system, "troupe-extension-leases", holder);
    protocol = new Coordination(system, node, client, leases, settings.timeout());
    CoordinatedShutdown.get(system)
        .addTask(CoordinatedShutdown.PhaseServiceRequestsDone(), "troupe-jobs", workers::stopAll);
    CoordinatedShutdown.get(system)
        .addTask(CoordinatedShutdown.PhaseServiceStop(), "troupe-coordination", this::shutDown);
    ShutdownDrain.whenPlanned(
        system,
        "troupe-coordination",
        () ->
            workers
                .stopAll()
                .thenCompose(jobs -> ShutdownDrain.afterCalls(system, "saga", "service", "outbox"))
                .thenCompose(calls -> tasks.stopAll()));
  }

  /** Returns the extension, and starts it on first use. */
  public static CoordinationService get(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  /**
   * Like {@link #withLock}, for work that blocks and returns its result, which may be null. The
   * lock is held until the work returns or throws. The work is interrupted if the lock is lost. A
   * result that is itself a {@link CompletionStage} is awaited under the lock, and its failure
   * fails the call.
   */
  public <T> CompletionStage<T> callWithLock(
      String name, Duration timeout, org.apache.pekko.japi.function.Function<HeldLock, T> work) {
    return withLock(name, timeout, lock -> Callbacks.stage(() -> awaited(work.apply(lock))));
  }

  private static <T> CompletionStage<T> awaited(T result) {
    return result instanceof CompletionStage<?> stage
        ? stage.thenApply(value -> result)
        : CompletableFuture.completedStage(result);
  }

  /**
   * Acquires a lock, starts the work on its own thread, and releases the lock when the work's stage
   * completes. Each call is a holder of its own, so calls on one node exclude each other, and are
   * not reentrant.
   *
   * <p>A held lock and a missing majority both cause an {@code UnavailableException}. When the wait
   * ends, Troupe asks the group which node holds the lock. If the group replies, the message names
   * that node, as in {@code lock 'billing': not acquired within 30000 ms; held by b.internal}.
   * Without a majority, that query fails too, and the message gives the reason for that failure.
   *
   * @param timeout how long to wait for the lock, or zero to take it only if it is free; finding
   *     the cause of a failure takes up to two seconds more
   * @return the work's result or failure; {@code UnavailableException} if it never started; {@code
   *     OutcomeUnknownException} if it succeeded, but the lock was lost before it did, or if it
   *     failed with {@code UnavailableException}. Cancelling the stage withdraws a call whose work
   *     has not started
   */
  public <T> CompletionStage<T> withLock(
      String name, Duration timeout, Function<HeldLock, ? extends CompletionStage<T>> work) {
    var call = new LockedCall(this, name);
    var trackedWork = StageTracker.inCurrentAttempt(work);
    return StageTracker.track(
        () -> {
          CompletionStage<T> result =
              Stages.call(
                  () -> StoppedNode.guard(protocol.system(), () -> call.run(timeout, trackedWork)));
          result.whenComplete((value, failure) -> call.withdraw());
          return result;
        });
  }

  /**
   * Runs an actor on one of the nodes that call this, while that node holds the lock. If the actor
   * fails or the lock is lost, the node queues again. If it stops or is cancelled, the node leaves.
   */
  public Cancellable runWhileLocked(String name, Function<Exclusive.Held, Behavior<?>> work) {
    return tasks.start(tasks.afterPause(exclusive(name, work, () -> {}), Props.empty()));
  }

  /** Returns a view of the keys. A {@code String} is stored as it is, any other type as JSON. */
  public <T> KeyValues<T> keys(Class<T> type) {
    return new KeyValues<>(this, payloads(type));
  }

  /** Returns a job queue. A {@code String} is stored as it is, any other type as JSON. */
  public <T> JobQueue<T> jobQueue(String name, Class<T> type) {
    RecordedUses.declare(
        protocol.system(), "queue " + name, type.getName(), "keep the class, or use a new queue");
    OpenedQueues.note(protocol.system(), String.valueOf(name), false);
    return new JobQueue<>(
        this,
        name,
        payloads(type),
        5,
        Duration.ZERO,
        Optional.empty(),
        workerSettings.retry().maxAttempts(),
        workerSettings);
  }

  /** Returns this node's limiter for a limit of the whole cluster: {@link RateLimiter#start}. */
  public RateLimiter rateLimiter(String name, long permitsPerSecond) {
    return RateLimiter.start(protocol, name, permitsPerSecond);
  }

  /** Sends any request of the protocols, with the timeout {@code troupe.coordination.timeout}. */
  public <R> CompletionStage<R> ask(Ask<R> request) {
    return Stages.cancellable(call -> ask(request, call));
  }

  /** Returns the handle that the actors of the protocols take, such as {@code Services}. */
  public Coordination protocol() {
    return protocol;
  }

  <R> CompletionStage<R> ask(Ask<R> request, Future<?> call) {
    return StoppedNode.guard(
        protocol.system(),
        () -> {
          if (request == null) {
            throw RejectedException.byTroupe("The request must not be null");
          }
          return ask(StateClient.Withdrawable.of(request, call), settings.timeout());
        });
  }

  <R> CompletionStage<R> read(Ask<R> query, CompletionStage<?> call) {
    return group.read(settings.timeout(), call, left -> ask(query, left));
  }

  /** This group runs none of the application's code, so each rejection is Troupe's own. */
  <R> CompletionStage<R> ask(Ask<R> request, Duration timeout) {
    return StoppedNode.guard(
        protocol.system(),
        () ->
            group
                .ask(inbox, request, timeout)
                .exceptionallyCompose(
                    failure ->
                        CompletableFuture.failedStage(
                            Callbacks.cause(failure) instanceof RejectedException it
                                ? RejectedException.byTroupe(it.getMessage())
                                : failure)));
  }

  Behavior<?> exclusive(
      String name, Function<Exclusive.Held, Behavior<?>> work, Runnable onQueued) {
    return Exclusive.create(protocol, name, protocol.node().id().name(), work, onQueued);
  }

  private <T> Payloads<T> payloads(Class<T> type) {
    return new Payloads<>(JsonValues.of(protocol.system(), type));
  }

  /** If the group does not respond, the leases expire instead. */
  private CompletionStage<Done> shutDown() {
    var asks = Asks.get(protocol.system());
    drained.complete(Done.done());
    return workers
        .stopAll()
        .thenCombine(tasks.stopAll(), (jobs, locks) -> locks)
        .thenCompose(
            done -> asks.ask(protocol.leases(), LeaseHolder.RevokeAll::new, RELEASE_TIMEOUT))
        .handle((revoked, timeout) -> Done.done());
  }
}
