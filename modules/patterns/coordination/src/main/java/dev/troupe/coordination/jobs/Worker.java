package dev.troupe.coordination.jobs;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.jobs.Claims.Cause;
import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.jobs.Job.Lost;
import dev.troupe.coordination.jobs.Job.Taken;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.runner.Call;
import dev.troupe.core.trace.Trace;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Runs the jobs of a queue, with the concurrency and the backoff of {@code
 * troupe.coordination.jobs}.
 *
 * <p>Each attempt has a thread, so the work may block. It is interrupted at the job timeout. The
 * worker extends its claim until the call has ended, and a late success completes the job. A worker
 * that is paused can lose its job, which interrupts it too, so send the attempt's token with every
 * write.
 */
public final class Worker extends AbstractBehavior<Worker.Message> {
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** A lagging member reports work that is gone, so a worker would keep trying to claim it. */
  private static final Duration MIN_CLAIM_INTERVAL = Duration.ofMillis(100);

  /** How long interrupted work gets to end before a shutdown returns its job. */
  private static final Duration INTERRUPT_TIMEOUT = Duration.ofMillis(500);

  private static final Duration RETURN_TIMEOUT = Duration.ofSeconds(2);

  /** How long work whose claim is lost may still succeed, before it is interrupted. */
  private static final Duration LOST_CLAIM_GRACE = Duration.ofSeconds(10);

  /** For this long, unreadable jobs are left to the other workers. */
  private static final Duration UNREADABLE_PAUSE = Duration.ofSeconds(5);

  /** The actor's internal messages. */
  public sealed interface Message {}

  /**
   * Reads a job, and returns its work. If it throws, the job is left to other workers.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public interface Reader {
    Function<Ownership, CompletionStage<?>> read(Taken job);
  }

  private record LeaseNews(News news) implements Message {}

  private record ClaimReply(HeldLease lease, long sentAt, boolean wasWoken, Outcome<?> outcome)
      implements Message {}

  private record AwaitReply(List<Lane> lanes, Outcome<?> outcome) implements Message {}

  private record ExtendReply(RunningJob attempt, long sentAt, Outcome<?> outcome)
      implements Message {}

  private record Completed(RunningJob attempt, Outcome<?> outcome) implements Message {}

  private record Failed(RunningJob attempt, Throwable failure) implements Message {}

  private record Expired(long token) implements Message {}

  private record GraceEnded(long token) implements Message {}

  private enum Signal implements Message {
    TICK,
    RETRY,
    RESUME,
    RETRY_UNREADABLE,
    PERMIT,
    REPORTED,
    DRAIN,
    CANCEL,
    INTERRUPT,
    ABANDON,
    STOP
  }

  private final TimerScheduler<Message> timers;
  private final Coordination coordination;
  private final Trace trace;
  private final QueueClient client;
  private final JobCalls calls;
  private final FailureReporter failures;

  private final RandomGenerator jitter;

  /** For how long after its request a claim is certain to be valid. */
  private final long validityNanos;

  /** By token. */
  private final Map<Long, RunningJob> running = new TreeMap<>();

  /** The lanes of each waiting query in flight. */
  private final List<List<Lane>> awaited = new ArrayList<>();

  private Optional<HeldLease> lease = Optional.empty();

  /** Whether the latest claim was rejected, so that a series of rejections is logged once. */
  private boolean rejected;

  private boolean isClaiming;
  private boolean awaitsPermit;
  private int reportsInFlight;
  private boolean isDraining;

  /**
   * Creates a worker with the job timeout {@code troupe.coordination.job-timeout}.
   *
   * @param work runs a job; if it throws or its stage fails, the job is retried with backoff
   */
  public static Behavior<Message> create(
      Coordination coordination, String queue, Function<Taken, CompletionStage<?>> work) {
    var settings = CoordinationSettings.from(coordination.system().settings().config());
    return create(coordination, queue, settings.jobTimeout(), work);
  }

  /**
   * Creates a worker with its own job timeout.
   *
   * @param jobTimeout the longest time for one attempt; more than 200 days counts as 200 days
   * @param work runs a job; if it throws or its stage fails, the job is retried with backoff
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public static Behavior<Message> create(
      Coordination coordination,
      String queue,
      Duration jobTimeout,
      Function<Taken, CompletionStage<?>> work) {
    var settings = WorkerSettings.from(coordination.system().settings().config());
    return create(
        coordination,
        queue,
        settings.withTimeout(jobTimeout).serialUntilTimeout(),
        0,
        job -> claim -> work.apply(job));
  }

  /** Creates a worker whose claims allow for this clock drift. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Message> create(
      Coordination coordination,
      String queue,
      WorkerSettings settings,
      double drift,
      Reader reader) {
    var client = new QueueClient(coordination, queue, settings);
    return Actors.withTimers(
        (context, timers) -> new Worker(context, timers, client, drift, reader));
  }

  /**
   * Makes a worker take no further job once either stage completes, and stop when it has none. When
   * the inner stage of the shutdown completes too, the worker interrupts and returns the jobs that
   * still run.
   */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Message> until(
      CompletionStage<CompletionStage<Done>> shutdown,
      CompletionStage<Done> cancelled,
      Behavior<Message> worker) {
    return Behaviors.setup(
        context -> {
          var self = context.getSelf();
          shutdown.thenAccept(
              timeIsUp -> {
                self.tell(Signal.DRAIN);
                timeIsUp.thenRun(() -> self.tell(Signal.INTERRUPT));
              });
          cancelled.thenRun(() -> self.tell(Signal.CANCEL));
          return worker;
        });
  }

  private Worker(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      QueueClient client,
      double drift,
      Reader reader) {
    super(context);
    this.timers = timers;
    this.coordination = client.coordination();
    this.trace = coordination.node().trace();
    this.client = client;
    this.calls = new JobCalls(client, reader);
    this.failures =
        FailureReporter.of(context.getSystem(), FailureReporter.Kind.JOB, client.queue());
    this.jitter = coordination.node().random("job-backoff");
    this.validityNanos = (long) (QueueClient.VISIBILITY_TIMEOUT.toNanos() * (1 - drift));

    var news = context.messageAdapter(News.class, LeaseNews::new);
    coordination.leases().tell(new LeaseHolder.Subscribe(news));
    timers.startTimerWithFixedDelay(Signal.TICK, QueueClient.VISIBILITY_TIMEOUT.dividedBy(3));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Message.class, this::receive)
        .onSignal(PostStop.class, stop -> stopped())
        .build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case LeaseNews(LeaseHolder.Held(HeldLease granted)) -> {
        lease = Optional.of(granted);
        poll(true, false);
      }
      case LeaseNews(LeaseHolder.Lost lost) -> {
        lease = Optional.empty();
        isClaiming = false;
        running.values().forEach(this::claimLost);
      }
      case ClaimReply reply when lease.equals(Optional.of(reply.lease())) -> onReply(reply);
      case AwaitReply(var lanes, var outcome) -> {
        awaited.remove(lanes);
        if (outcome instanceof Answered) {
          poll(false, true);
        } else if (outcome instanceof Refused) {
          timers.startSingleTimer(Signal.RETRY, RETRY_DELAY);
        } else {
          poll(true, false);
        }
      }
      case ExtendReply(var attempt, long sentAt, Answered<?>(Job.Done done))
          when running.containsKey(attempt.token()) -> {
        if (!attempt.isHeld()) {
          attempt.lose(); // For the application, a claim never becomes valid again.
        }
        extend(attempt, sentAt);
      }
      case ExtendReply(var attempt, long sentAt, Answered<?>(Lost lost)) -> {
        if (attempt.isHeld()) { // The claim has not expired, so the job was discarded.
          attempt.revoke();
        } else {
          claimLost(attempt);
        }
      }
      case Completed(var attempt, var outcome) -> {
        report(attempt, CompletableFuture.completedStage(outcome));
        poll(false, false);
      }
      case Failed(var attempt, var failure) when running.containsKey(attempt.token()) -> {
        fail(attempt, failure);
        poll(true, false);
      }
      case Expired(long token) -> claimLost(running.get(token));
      case GraceEnded(long token) -> running.get(token).revoke();
      case Signal.TICK -> tick();
      case Signal.RETRY -> poll(true, false);
      case Signal.RESUME, Signal.RETRY_UNREADABLE -> poll(false, false);
      case Signal.REPORTED -> reportsInFlight--;
      case Signal.PERMIT -> {
        awaitsPermit = false;
        poll(true, false);
      }
      case Signal.DRAIN -> drain();
      case Signal.CANCEL -> {
        drain();
        running.values().forEach(RunningJob::lose);
      }
      case Signal.INTERRUPT -> {
        running.values().forEach(RunningJob::interrupt);
        timers.startSingleTimer(Signal.ABANDON, INTERRUPT_TIMEOUT);
      }
      case Signal.ABANDON -> {
        List.copyOf(running.values()).forEach(this::abandon);
        timers.startSingleTimer(Signal.STOP, RETURN_TIMEOUT);
      }
      default -> {
        // It belongs to a lost lease or a past attempt, or the next tick repeats its request.
      }
    }
    boolean isBusy = !running.isEmpty() || isClaiming || reportsInFlight > 0;
    return message == Signal.STOP || isDraining && !isBusy ? Behaviors.stopped() : this;
  }

  private void claimLost(RunningJob attempt) {
    attempt.lose();
    var graceEnded = new GraceEnded(attempt.token());
    if (running.containsKey(attempt.token()) && !timers.isTimerActive(graceEnded)) {
      timers.startSingleTimer(graceEnded, LOST_CLAIM_GRACE);
    }
  }

  private void drain() {
    isDraining = true;
    running.values().forEach(it -> it.call.ifPresent(Call::withdraw));
  }

  private Behavior<Message> stopped() {
    running.values().forEach(RunningJob::interrupt);
    return this;
  }

  private void tick() {
    long now = now();
    running
        .values()
        .forEach(it -> pipe(client.extend(it.job), reply -> new ExtendReply(it, now, reply)));
  }

  /**
   * Claims a job, or waits until one is ready.
   *
   * @param isEager whether to try the claim without waiting
   * @param isWoken whether a member has reported a ready job
   */
  private void poll(boolean isEager, boolean isWoken) {
    if (isClaiming
        || awaitsPermit
        || isDraining
        || lease.isEmpty()
        || timers.isTimerActive(Signal.RESUME)) {
      return;
    }
    if (!calls.isAvailable()) {
      awaitsPermit = true;
      getContext().pipeToSelf(calls.whenAvailable(), (done, never) -> Signal.PERMIT);
      return;
    }
    long now = now();
    List<Lane> lanes = Stream.of(Lane.values()).filter(this::isOpen).toList();
    if (isWoken || isEager) {
      HeldLease held = lease.get();
      isClaiming = true;
      pipe(
          calls.prefersFirstAttempt()
              ? client.claimFirstAttempts(held, lanes, calls.availablePermits())
              : client.claim(held, lanes, calls.availablePermits()),
          outcome -> new ClaimReply(held, now, isWoken, outcome));
    } else if (!awaited.contains(lanes)) {
      awaited.add(lanes);
      pipe(client.await(lanes), outcome -> new AwaitReply(lanes, outcome));
    }
  }

  /**
   * A job that has timed out will probably hang again, so that lane gets half of the permits that
   * other jobs leave.
   */
  private boolean isOpen(Lane lane) {
    return switch (lane) {
      case NEW, FAILED -> true;
      case TIMED_OUT -> {
        long retries = running.values().stream().filter(it -> it.lane == lane).count();
        yield retries == 0 || retries < client.settings().limit().permits() - running.size();
      }
      case UNREADABLE -> !timers.isTimerActive(Signal.RETRY_UNREADABLE);
    };
  }

  private void onReply(ClaimReply reply) {
    if (reply.outcome() instanceof Refused<?>(String reason)
        && reply.lease().isValid()
        && !rejected) {
      getContext()
          .getLog()
          .warn(
              "Cannot take a job from {}, will retry: {}",
              Texts.oneLine(client.queue()),
              Texts.oneLine(reason));
    }
    rejected = reply.outcome() instanceof Refused;
    isClaiming = false;
    switch (reply.outcome()) {
      case Answered<?>(Claims.ClaimedMany(var jobs)) when !jobs.isEmpty() -> start(jobs, reply);
      case Answered<?>(Claims.Claimed one) when one.job().isPresent() -> start(List.of(one), reply);
      case Answered<?>(Taken job) ->
          start(List.of(new Claims.Claimed(Optional.of(job), Lane.NEW)), reply);
      case Answered<?> none when reply.wasWoken() ->
          timers.startSingleTimer(Signal.RESUME, MIN_CLAIM_INTERVAL);
      case Answered<?> none -> poll(false, false);
      default -> timers.startSingleTimer(Signal.RETRY, RETRY_DELAY);
    }
  }

  private void start(List<Claims.Claimed> jobs, ClaimReply claim) {
    jobs.forEach(it -> start(it, claim));
    poll(true, false);
  }

  private void start(Claims.Claimed job, ClaimReply claim) {
    var attempt = new RunningJob(job, claim.sentAt(), claim.lease(), coordination);
    if (isDraining) {
      abandon(attempt);
      return;
    }
    running.put(attempt.token(), attempt);
    extend(attempt, attempt.claimedAt);
    trace.emit("job-taken", "job", attempt.job.job(), "token", attempt.token());
    getContext()
        .pipeToSelf(
            calls.run(attempt),
            (outcome, failure) ->
                failure == null
                    ? new Completed(attempt, outcome)
                    : new Failed(attempt, Callbacks.cause(failure)));
  }

  private void extend(RunningJob attempt, long sentAt) {
    attempt.validUntil = Math.max(attempt.validUntil, sentAt + validityNanos);
    timers.startSingleTimer(
        new Expired(attempt.token()), Duration.ofNanos(Math.max(0, attempt.validUntil - now())));
  }

  private void fail(RunningJob attempt, Throwable failure) {
    if (attempt.hasTimedOut && failure instanceof TimeoutException) {
      String reason =
          "the attempt exceeded the job timeout of %d ms. If jobs take longer, raise troupe.coordination.job-timeout"
              .formatted(client.settings().timeout().toMillis());
      fail(attempt, Cause.TIMED_OUT, new TimeoutException(reason).initCause(failure));
    } else if (attempt.call.isPresent() && !attempt.isRead) {
      fail(attempt, isDraining ? Cause.SHUTDOWN : Cause.UNREADABLE, failure);
    } else if (FailureKind.of(failure) == FailureKind.REFUSAL) {
      fail(attempt, Cause.REJECTED, failure);
    } else { // A shutdown may have closed what the job needs.
      fail(attempt, isDraining ? Cause.SHUTDOWN : Cause.FAILED, failure);
    }
  }

  private void fail(RunningJob attempt, Cause cause, Throwable failure) {
    trace.measure("job-finished", "outcome", "failed");
    Runnable log = () -> failures.attemptFailed(attempt.job.job(), failure);
    attempt.call.ifPresentOrElse(it -> it.inSpan(log), log);
    if (cause == Cause.UNREADABLE) {
      timers.startSingleTimer(Signal.RETRY_UNREADABLE, UNREADABLE_PAUSE);
    }
    Duration delay = client.settings().retry().delay(attempt.job.attempt(), jitter);
    report(attempt, client.giveBack(attempt.job, cause, FailureReporter.reason(failure), delay));
  }

  private void abandon(RunningJob attempt) {
    attempt.lose();
    report(
        attempt,
        client.giveBack(attempt.job, Cause.SHUTDOWN, "its worker shut down", Duration.ZERO));
  }

  private void report(RunningJob attempt, CompletionStage<? extends Outcome<?>> reply) {
    running.remove(attempt.token());
    timers.cancel(new GraceEnded(attempt.token()));
    timers.cancel(new Expired(attempt.token()));
    reportsInFlight++;
    pipe(
        reply,
        outcome -> {
          if (outcome instanceof Answered<?>(Lost lost)) {
            trace.emit("job-lost", "job", attempt.job.job());
          }
          return Signal.REPORTED;
        });
  }

  private void pipe(
      CompletionStage<? extends Outcome<?>> reply, Function<Outcome<?>, Message> message) {
    getContext().pipeToSelf(reply, (outcome, never) -> message.apply(outcome));
  }

  private long now() {
    return coordination.node().monotonic().nanos();
  }
}
