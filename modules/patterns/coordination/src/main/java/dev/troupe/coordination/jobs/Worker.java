package dev.troupe.coordination.jobs;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.jobs.Job.AwaitWork;
import dev.troupe.coordination.jobs.Job.Complete;
import dev.troupe.coordination.jobs.Job.Extend;
import dev.troupe.coordination.jobs.Job.Fail;
import dev.troupe.coordination.jobs.Job.Lost;
import dev.troupe.coordination.jobs.Job.Take;
import dev.troupe.coordination.jobs.Job.Taken;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Runs the jobs of a queue, one at a time. Start several workers to run several jobs at once.
 *
 * <p>While a job runs, the worker extends its claim. An attempt that exceeds the job timeout counts
 * as failed: the worker takes the next job, but cannot stop the abandoned work. A worker that is
 * paused can also lose its job, so send the attempt's token with every write.
 */
public final class Worker extends AbstractBehavior<Worker.Message> {

  /** How long a claim lasts unless it is extended. */
  private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** A lagging member reports work that is gone, and each attempt to take it is a log entry. */
  private static final Duration MIN_TAKE_INTERVAL = Duration.ofMillis(100);

  private static final Duration POLL_TIMEOUT = Duration.ofMinutes(10);

  /** Pekko's scheduler rejects delays of more than 248 days. */
  private static final Duration MAX_JOB_TIMEOUT = Duration.ofDays(200);

  private static final int MAX_REASON_LENGTH = 1_000;

  /** The actor's internal messages. */
  public sealed interface Message {}

  private record LeaseNews(News news) implements Message {}

  private record PollReply(HeldLease lease, Outcome<?> outcome) implements Message {}

  private record Finished(Taken job, Optional<String> failure) implements Message {}

  private record TimedOut(Taken job) implements Message {}

  private record Drain() implements Message {}

  private record Reported() implements Message {}

  private record ExtendClaim() implements Message {}

  private record Retry(HeldLease lease) implements Message {}

  private final TimerScheduler<Message> timers;
  private final Coordination coordination;
  private final String queue;
  private final Duration jobTimeout;
  private final Function<Taken, CompletionStage<?>> work;
  private Optional<HeldLease> lease = Optional.empty();
  private Optional<Taken> running = Optional.empty();

  /** Whether the latest request was rejected, so that a series of rejections is logged once. */
  private boolean rejected;

  private long lastTakeNanos;
  private boolean isTaking;
  private int reportsInFlight;
  private boolean isDraining;

  /**
   * Creates a worker with the job timeout {@code troupe.coordination.job-timeout}.
   *
   * @param work runs a job; if it throws or its stage fails, the job is retried after one second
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
   * @param work runs a job; if it throws or its stage fails, the job is retried after one second
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public static Behavior<Message> create(
      Coordination coordination,
      String queue,
      Duration jobTimeout,
      Function<Taken, CompletionStage<?>> work) {
    if (!jobTimeout.isPositive()) {
      throw new IllegalArgumentException(
          "invalid job timeout %s: use a positive duration".formatted(jobTimeout));
    }
    Duration timeout = jobTimeout.compareTo(MAX_JOB_TIMEOUT) > 0 ? MAX_JOB_TIMEOUT : jobTimeout;
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new Worker(context, timers, coordination, queue, timeout, work)));
  }

  /** Makes a worker take no further job once the stage completes, and stop when it has none. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Message> until(CompletionStage<?> shutdown, Behavior<Message> worker) {
    return Behaviors.setup(
        context -> {
          context.pipeToSelf(shutdown, (done, never) -> new Drain());
          return worker;
        });
  }

  private Worker(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Coordination coordination,
      String queue,
      Duration jobTimeout,
      Function<Taken, CompletionStage<?>> work) {
    super(context);
    this.timers = timers;
    this.coordination = coordination;
    this.queue = queue;
    this.jobTimeout = jobTimeout;
    this.work = work;
    var news = context.messageAdapter(News.class, LeaseNews::new);
    coordination.leases().tell(new LeaseHolder.Subscribe(news));
    timers.startTimerWithFixedDelay(new ExtendClaim(), VISIBILITY_TIMEOUT.dividedBy(3));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder().onMessage(Message.class, this::receive).build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case LeaseNews(LeaseHolder.Held(HeldLease granted)) -> {
        lease = Optional.of(granted);
        take();
      }
      case LeaseNews(LeaseHolder.Lost lost) -> {
        lease = Optional.empty();
        isTaking = false;
      }
      case PollReply(HeldLease of, var outcome) when lease.equals(Optional.of(of)) ->
          onReply(of, outcome);
      case Retry(HeldLease of) when lease.equals(Optional.of(of)) -> take();
      case Finished(Taken job, var failure) when running.equals(Optional.of(job)) ->
          finish(job, failure);
      case TimedOut(Taken job) when running.equals(Optional.of(job)) -> timeOut(job);
      case ExtendClaim extend ->
          running.ifPresent(
              job ->
                  coordination.ask(
                      new Extend(job.job(), job.token(), VISIBILITY_TIMEOUT.toMillis())));
      case Drain drain -> isDraining = true;
      case Reported reported -> reportsInFlight--;
      case Message stale -> {
        // It belongs to a lease that was lost, or to an attempt that timed out.
      }
    }
    boolean isBusy = running.isPresent() || isTaking || reportsInFlight > 0;
    return isDraining && !isBusy ? Behaviors.stopped() : this;
  }

  private void take() {
    if (running.isEmpty() && !isDraining) {
      isTaking = lease.isPresent();
      lastTakeNanos = coordination.node().monotonic().nanos();
      lease.ifPresent(
          it ->
              poll(
                  it,
                  new Take(queue, it.number(), VISIBILITY_TIMEOUT.toMillis()),
                  coordination.patience()));
    }
  }

  private void onReply(HeldLease of, Outcome<?> outcome) {
    if (outcome instanceof Refused<?>(String reason) && of.isValid() && !rejected) {
      getContext()
          .getLog()
          .warn(
              "Cannot take a job from {}, will retry: {}",
              Texts.oneLine(queue),
              Texts.oneLine(reason));
    }
    rejected = outcome instanceof Refused;
    isTaking = false;
    switch (outcome) {
      case Answered<?>(Taken job) -> start(job);
      case Answered<?>(Job.Empty none) -> poll(of, new AwaitWork(queue), POLL_TIMEOUT);
      case Answered<?>(Job.Work ready) -> {
        long elapsed = coordination.node().monotonic().nanos() - lastTakeNanos;
        long pause = Math.max(0, MIN_TAKE_INTERVAL.toNanos() - elapsed);
        timers.startSingleTimer(Retry.class, new Retry(of), Duration.ofNanos(pause));
      }
      default -> timers.startSingleTimer(Retry.class, new Retry(of), RETRY_DELAY);
    }
  }

  private void start(Taken job) {
    running = Optional.of(job);
    coordination.node().trace().emit("job-taken", "job", job.job(), "token", job.token());
    timers.startSingleTimer(TimedOut.class, new TimedOut(job), jobTimeout);
    getContext()
        .pipeToSelf(
            run(job),
            (done, failure) ->
                new Finished(job, Optional.ofNullable(failure).map(Throwable::toString)));
  }

  private CompletionStage<?> run(Taken job) {
    return Callbacks.call(
        () -> Objects.requireNonNull(work.apply(job), "the job's function returned null"),
        CompletableFuture::failedFuture);
  }

  private void timeOut(Taken job) {
    String reason =
        "the attempt exceeded the job timeout of %d ms".formatted(jobTimeout.toMillis());
    getContext()
        .getLog()
        .warn(
            "Job {} of queue {} failed: {}. Its work may still be running. If jobs take longer, raise troupe.coordination.job-timeout or pass a timeout to Worker.create.",
            job.job(),
            Texts.oneLine(queue),
            reason);
    finish(job, Optional.of(reason));
  }

  private void finish(Taken job, Optional<String> failure) {
    running = Optional.empty();
    timers.cancel(TimedOut.class);
    String result = failure.isEmpty() ? "completed" : "failed";
    coordination.node().trace().measure("job-finished", "outcome", result);
    Ask<Job.Reply> report =
        failure
            .map(reason -> Texts.cut(reason, MAX_REASON_LENGTH))
            .<Ask<Job.Reply>>map(
                reason -> new Fail(job.job(), job.token(), reason, RETRY_DELAY.toMillis()))
            .orElseGet(() -> new Complete(job.job(), job.token()));
    reportsInFlight++;
    getContext()
        .pipeToSelf(
            coordination.ask(report),
            (outcome, never) -> {
              if (outcome instanceof Answered<Job.Reply>(Lost lost)) {
                coordination.node().trace().emit("job-lost", "job", job.job());
              }
              return new Reported();
            });
    take();
  }

  private <R> void poll(HeldLease of, Ask<R> request, Duration timeout) {
    getContext()
        .pipeToSelf(
            coordination.ask(request, timeout), (outcome, never) -> new PollReply(of, outcome));
  }
}
