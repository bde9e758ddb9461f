package dev.troupe.coordination.extension;

import dev.troupe.consensus.extension.Stages;
import dev.troupe.consensus.state.Ask;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.Worker;
import dev.troupe.coordination.jobs.WorkerSettings;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.codec.Codecs;
import dev.troupe.core.codec.EarlierDigest;
import dev.troupe.core.codec.RequestDigest;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OpenedQueues;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.runner.DroppedStageCheck;
import dev.troupe.core.runner.OwnKey;
import dev.troupe.core.runner.TransactionCheck;
import dev.troupe.core.settings.Keys;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.japi.function.Procedure;
import org.apiguardian.api.API;

/** A queue of jobs with payloads of one type. Each job runs at least once. Immutable. */
@API(status = API.Status.STABLE)
public final class JobQueue<T> {

  /** One attempt at a job, with its fencing token. The first attempt has the number 1. */
  public record Attempt<T>(long jobId, T payload, long token, int number) {}

  private static final Instant MAX_DUE_TIME = Instant.parse("9999-12-31T00:00:00Z");

  private final CoordinationService service;
  private final String name;
  private final Payloads<T> payloads;
  private final int priority;
  private final Duration delay;
  private final Optional<Instant> dueTime;
  private final int maxAttempts;
  private final WorkerSettings worker;

  JobQueue(
      CoordinationService service,
      String name,
      Payloads<T> payloads,
      int priority,
      Duration delay,
      Optional<Instant> dueTime,
      int maxAttempts,
      WorkerSettings worker) {
    this.service = service;
    this.name = name;
    this.payloads = payloads;
    this.priority = priority;
    this.delay = delay;
    this.dueTime = dueTime;
    this.maxAttempts = maxAttempts;
    this.worker = worker;
  }

  /** Returns a view that enqueues with this priority, from 0 to 9. The default is 5; 9 is first. */
  public JobQueue<T> withPriority(int priority) {
    return new JobQueue<>(service, name, payloads, priority, delay, dueTime, maxAttempts, worker);
  }

  /**
   * Returns a view whose jobs start after this delay, of at most one year. Time passes by the
   * calendar, so also while the cluster is down.
   */
  public JobQueue<T> withDelay(Duration delay) {
    return dueAt(delay, Optional.empty());
  }

  /**
   * Returns a view whose jobs start at this time, or at once if it has passed. It replaces a delay.
   * All voters must support feature level 4.
   *
   * <p>Due times and delays are measured by the median of the voters' wall clocks, so one wrong
   * clock among three changes nothing.
   */
  public JobQueue<T> withDueTime(Instant time) {
    return dueAt(Duration.ZERO, Optional.of(time));
  }

  private JobQueue<T> dueAt(Duration after, Optional<Instant> at) {
    return new JobQueue<>(service, name, payloads, priority, after, at, maxAttempts, worker);
  }

  /** Returns a view whose jobs are dead-lettered after this many attempts. The default is 1,500. */
  public JobQueue<T> withMaxAttempts(int maxAttempts) {
    return new JobQueue<>(service, name, payloads, priority, delay, dueTime, maxAttempts, worker);
  }

  /** Returns a view that enqueues with this policy's attempts, and whose workers use its delays. */
  public JobQueue<T> withRetry(RetryPolicy policy) {
    return with(worker.withRetry(policy)).withMaxAttempts(policy.maxAttempts());
  }

  /**
   * Returns a view whose workers each run this many jobs at once, from 1 to 1,000, and never more.
   * By default a worker runs one at a time, apart from up to four jobs that have taken more than 25
   * seconds.
   */
  public JobQueue<T> withConcurrency(int concurrency) {
    return with(worker.withConcurrency(concurrency));
  }

  /**
   * Returns a view whose workers interrupt an attempt after this time. The default is 15 minutes.
   */
  public JobQueue<T> withTimeout(Duration timeout) {
    return with(worker.withTimeout(timeout));
  }

  private JobQueue<T> with(WorkerSettings other) {
    return new JobQueue<>(service, name, payloads, priority, delay, dueTime, maxAttempts, other);
  }

  /**
   * Adds a job, and returns its id. Under overload it may fail at once; see {@link
   * CoordinationService}.
   */
  public CompletionStage<Long> enqueue(T payload) {
    checkTransaction();
    return service.enqueues.run(
        call ->
            traced(request(payload), it -> service.openEnqueues.track(service.ask(it, call)))
                .thenApply(Job.Enqueued::job));
  }

  /**
   * Adds a job once per idempotency key, and returns its id. For {@code troupe.idempotency-ttl}, a
   * retry from any node returns the same id, even if the job is done. With another priority, delay
   * or due time it fails with {@link RejectedException}. So it does if a field that both payloads
   * have filled differs. Each queue has its own keys.
   *
   * <p>If a saga's step passes its own idempotency key, the first call of each attempt returns the
   * job of an earlier attempt, whatever its payload and options.
   */
  public CompletionStage<Long> enqueue(String key, T payload) {
    checkTransaction();
    var ownKey = OwnKey.of(key);
    return service.enqueues.run(
        call ->
            enqueueOnce(key, ownKey, payload, call)
                .thenCompose(
                    reply ->
                        reply instanceof Job.Enqueued
                            ? CompletableFuture.completedStage(reply)
                            // An earlier release knows a key only by the bytes that it wrote.
                            : service.ask(
                                once(
                                    key,
                                    payload,
                                    payloads.write(payload),
                                    timed(requestOf(payloads.asInEarlierReleases(payload)))),
                                call))
                .thenCompose(
                    reply ->
                        reply instanceof Job.Enqueued(long job)
                            ? CompletableFuture.completedStage(job)
                            : earlierJob(key, ownKey, call)));
  }

  /** A member of version 0.6.0 refuses the query, so the enqueue fails as in that version. */
  private CompletionStage<Long> earlierJob(String key, OwnKey ownKey, Future<?> call) {
    if (!ownKey.adoptEarlier(scope())) {
      throw differentJob(key);
    }
    return service
        .ask(new Requests.FindEnqueued(storedKey(key)), call)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    Callbacks.cause(failure) instanceof RejectedException refusal
                        ? differentJob(key).initCause(refusal)
                        : failure))
        .thenApply(found -> found.job().orElseThrow(() -> differentJob(key)));
  }

  private static RejectedException differentJob(String key) {
    return RejectedException.byTroupe(
        "A different job was already enqueued with the idempotency key '%s': use one key per job"
            .formatted(Texts.cut(key, 100)));
  }

  /**
   * Enqueues one job per tick of a schedule in the whole cluster, while any node that has called
   * this runs. Of the ticks that were missed, only the latest is enqueued. A new or changed
   * schedule begins with its next tick.
   *
   * <p>A time that daylight saving skips ticks when the clocks change, and one that it repeats
   * ticks the first time. If it matches every hour, the ticks keep their interval instead.
   *
   * <p><b>Grammar.</b> An expression has five fields, as in crontab: minute, hour, day of the
   * month, month, and day of the week. A sixth field in front is the second, as in Spring. Each
   * field is a list of these items, separated by commas:
   *
   * <ul>
   *   <li>{@code *} or {@code ?}: every value.
   *   <li>{@code 5}, {@code MAR}, {@code FRI}: one value. Sunday is {@code 0}, {@code 7} or {@code
   *       SUN}.
   *   <li>{@code 9-17}: an ascending range.
   *   <li>{@code 9-17/2}, {@code 9/2}, <code>*&#47;2</code>: every second value of the range, from
   *       9 on, or from the first value on. The first day of the week is Sunday.
   *   <li>{@code L}, {@code L-3}: the last day of the month, or three days before it.
   *   <li>{@code 15W}, {@code LW}: the day from Monday to Friday that is nearest to that day,
   *       within the month.
   *   <li>{@code FRIL}, {@code FRI#2}: the last or the second Friday of the month.
   * </ul>
   *
   * <p>An expression that matches no date is invalid. A nickname ticks at the start of its period:
   * {@code @hourly}, {@code @daily} (or {@code @midnight}), {@code @weekly}, {@code @monthly}, and
   * {@code @yearly} (or {@code @annually}).
   *
   * <p>If both day fields are restricted, five fields tick when either matches, and six fields when
   * both match. So {@code 0 7 1-7 * MON} ticks on seven days and on every Monday, but {@code 0 0 7
   * 1-7 * MON} only on the first Monday.
   *
   * <p><b>Other schedulers</b> read some expressions differently. For those, each node logs a
   * warning with the next three ticks, and with a spelling that ends the warning.
   *
   * <ul>
   *   <li>{@code 0 45 5 ? * 2-6} means Tuesday to Saturday, as in Spring. In Quartz it means Monday
   *       to Friday, because its Sunday is 1. Write names, such as {@code MON-FRI}.
   *   <li>{@code 0 0 7 ? * L} means Sunday, but Saturday in Quartz.
   *   <li>{@code 0 0 7 ? * MON-FRI/2} means Monday, Wednesday and Friday, but Quartz ignores a step
   *       after a name. List the days.
   *   <li><code>0 0 7 * * *&#47;2</code> means Sunday, Tuesday, Thursday and Saturday, but Spring
   *       begins on Monday. List the days.
   *   <li><code>0 7 *&#47;2 * MON</code> means odd days and every Monday, but only odd Mondays in
   *       Vixie cron. Write {@code 0 7 1-31/2 * MON} for the first, or six fields for the second.
   * </ul>
   *
   * <p>If you add a schedule that you once removed, it enqueues its latest missed tick at once. To
   * prevent that, first delete the key {@code troupe/schedules/QUEUE/ID}.
   *
   * @param id a stable name within the queue, of letters, digits, '-' and '_'
   * @param cron five fields as in crontab, six that begin with the second, or a nickname such as
   *     {@code @daily}
   * @param payload gets the time of the tick; several nodes may call it, and it is retried if it
   *     throws
   * @return stops the schedule on this node
   * @throws IllegalArgumentException if the id or the expression is invalid
   */
  public Cancellable schedule(String id, String cron, ZoneId zone, Function<Instant, T> payload) {
    return schedule(id, cron, zone, payload, true);
  }

  /**
   * Like {@link #schedule}, but skips a tick while the job of an earlier one waits, runs or is
   * being retried. A dead letter counts as finished. All voters must support feature level 4.
   */
  public Cancellable scheduleWithoutOverlap(
      String id, String cron, ZoneId zone, Function<Instant, T> payload) {
    return schedule(id, cron, zone, payload, false);
  }

  private Cancellable schedule(
      String id, String cron, ZoneId zone, Function<Instant, T> payload, boolean overlaps) {
    if (dueTime.isPresent()) {
      throw new IllegalArgumentException(
          "the jobs of schedule '%s' cannot all be due at %s: use a view without a due time"
              .formatted(id, dueTime.get()));
    }
    if (!id.matches("[\\w-]{1,64}")) {
      throw new IllegalArgumentException(
          "'%s' is not a valid schedule id: use up to 64 letters, digits, '-' and '_'"
              .formatted(id));
    }
    var schedule = CronSchedule.parse(cron, Objects.requireNonNull(zone));
    warnIfAmbiguous(id, cron, schedule);
    return service.workers.start(
        new Ticker(service, name, id, schedule, payload.andThen(this::request), overlaps)
            .behavior());
  }

  private void warnIfAmbiguous(String id, String cron, CronSchedule schedule) {
    var node = service.protocol().node();
    for (CronDialect dialect : CronDialect.values()) {
      if (dialect.disagreesAbout(cron)) {
        node.trace()
            .emit(
                "schedule-ambiguous",
                "schedule",
                name + "/" + id,
                "expression",
                schedule.text(),
                "next",
                schedule.describeNext(node.wall().now()),
                "advice",
                dialect.advice);
      }
    }
  }

  private void checkTransaction() {
    TransactionCheck.of(service.protocol().system()).check("JobQueue.enqueue", name);
  }

  private CompletionStage<Object> enqueueOnce(
      String key, OwnKey ownKey, T payload, Future<?> call) {
    Job.Enqueue job = request(payload);
    if (!ownKey.admit(scope(), timed(job))) {
      throw differentJob(key);
    }
    return traced(
        job,
        it -> service.openEnqueues.track(service.ask(once(key, payload, job.payload(), it), call)));
  }

  private Requests.Once once(String key, T payload, String json, Ask.Change<Job.Enqueued> job) {
    if (name == null || key == null || key.isEmpty()) {
      throw RejectedException.byTroupe("The queue's name or the idempotency key is missing");
    }
    try {
      return Requests.Once.of(storedKey(key), job)
          .identifiedBy(
              // The attempts do not count, since a deploy during an outage may raise them.
              timed(new Job.Enqueue(name, "", priority, TimeUnit.MILLISECONDS.convert(delay), 1)),
              RequestDigest.of(payloads.json().codec(), payload, json),
              EarlierDigest.of(
                  Codecs.get(service.protocol().system()), payloads.json().codec(), payload));
    } catch (IllegalArgumentException unencodable) {
      throw RejectedException.byTroupe(unencodable.getMessage());
    }
  }

  private String scope() {
    return "job/" + String.valueOf(name).length() + "/" + name;
  }

  private String storedKey(String key) {
    var system = service.protocol().system();
    return scope() + "/" + SkippedTime.key(system, scope(), key, Keys::idempotencyTtl);
  }

  private Ask.Change<Job.Enqueued> timed(Job.Enqueue job) {
    Instant time = dueTime.orElse(Instant.EPOCH);
    if (time.isAfter(MAX_DUE_TIME)) {
      throw RejectedException.byTroupe(
          "The due time %s is too late: use one up to %s".formatted(time, MAX_DUE_TIME));
    }
    long millis = time.isBefore(Instant.EPOCH) ? 0 : time.plusNanos(999_999).toEpochMilli();
    return dueTime.isPresent() ? new Claims.EnqueueAt(job, millis) : job;
  }

  /** Sends a job with the caller's trace context, or without it below feature level 4. */
  private <R> CompletionStage<R> traced(
      Job.Enqueue job, Function<Ask.Change<Job.Enqueued>, CompletionStage<R>> send) {
    Ask.Change<Job.Enqueued> plain = timed(job);
    Optional<String> trace = Monitoring.get(service.protocol().system()).spans().current();
    if (trace.isEmpty()) {
      return send.apply(plain);
    }
    var at = Optional.ofNullable(plain instanceof Claims.EnqueueAt it ? it.at() : null);
    return send.apply(new Claims.EnqueueTraced(job, at, trace.get()))
        .exceptionallyCompose(
            failure ->
                Callbacks.cause(failure) instanceof RejectedException
                    ? send.apply(plain)
                    : CompletableFuture.failedStage(failure));
  }

  private Job.Enqueue request(T payload) {
    return requestOf(payloads.write(payload));
  }

  private Job.Enqueue requestOf(String payload) {
    return new Job.Enqueue(
        name, payload, priority, TimeUnit.MILLISECONDS.convert(delay), maxAttempts);
  }

  /**
   * Deletes a job, whether it is delayed, ready, running or a dead letter. A running job is
   * interrupted within ten seconds, and is not retried. What it has done by then stays done, and
   * its idempotency key stays used.
   *
   * <p>If a crash has lost the job's id, repeat the {@code enqueue} with the same key, payload and
   * options. That returns the first job's id for {@code troupe.idempotency-ttl} (18 days). After
   * that time it would add a second job.
   *
   * @param jobId as returned by {@code enqueue}
   * @return false if this queue has no such job, for example because it has completed. Fails with
   *     {@link RejectedException} if the job is running and the group is below feature level 5
   */
  public CompletionStage<Boolean> discard(long jobId) {
    return Stages.cancellable(
        call ->
            contains(jobId)
                .thenCompose(
                    exists ->
                        exists
                            ? service
                                .ask(new Job.Discard(jobId), call)
                                .thenCompose(reply -> wasDiscarded(jobId, reply))
                            : CompletableFuture.completedStage(false)));
  }

  private CompletionStage<Boolean> wasDiscarded(long jobId, Job.Reply reply) {
    if (reply instanceof Job.Done) {
      return CompletableFuture.completedStage(true);
    }
    return contains(jobId)
        .thenApply(
            remains -> {
              if (remains) {
                throw RejectedException.byTroupe(
                    "Job %d is running, and discarding it needs feature level 5: complete the upgrade, or retry after its attempt"
                        .formatted(jobId));
              }
              return false;
            });
  }

  private CompletionStage<Boolean> contains(long jobId) {
    return service
        .ask(new Requests.FindJob(jobId))
        .thenApply(found -> found.queue().filter(it -> it.equals(name)).isPresent());
  }

  /** Returns the jobs that were rejected or have used up their attempts. An id is the job's id. */
  public DeadLetters deadLetterQueue() {
    return new JobDeadLetters(
        service, name, Optional.of(worker.retention()).filter(Duration::isPositive), false);
  }

  /**
   * Starts a worker, whose function may block. It must await any stage that it gets, with {@code
   * toCompletableFuture().get()}. If it throws, the job is retried with backoff, unless it threw
   * its own {@link RejectedException}. A job whose payload this node cannot read is left to other
   * workers.
   *
   * <p>The function is interrupted at the timeout. The worker keeps its claim until the call has
   * ended, and a late success completes the job. It is also interrupted if the job is discarded or
   * the claim has been lost for ten seconds, and then does not complete the job.
   *
   * <p>At shutdown the worker takes no further job, and waits for those that run: 45 seconds with
   * {@code troupe.conf}, and otherwise 5. It then interrupts and returns the rest, at no cost in
   * attempts.
   *
   * @return stops the worker once its running jobs have ended
   */
  public Cancellable handle(Procedure<Attempt<T>> work) {
    check(work);
    return start(
        worker,
        (attempt, claim) ->
            Callbacks.stage(
                () -> {
                  work.apply(attempt);
                  return CompletableFuture.completedStage(Done.done());
                }));
  }

  /**
   * Like {@link #handle}, for work that returns a stage. Unless you set a concurrency, the function
   * is not called again before it has returned or timed out.
   */
  public Cancellable process(Function<Attempt<T>, ? extends CompletionStage<?>> work) {
    check(work);
    return process((attempt, claim) -> work.apply(attempt));
  }

  /**
   * Like {@link #process(Function)}, for work that stops when its claim on the job is lost. The
   * claim also reports a timeout or a cancelled worker as a loss. Work that has seen the loss,
   * through {@code isValid} or {@code lost}, may have stopped halfway, so its job is retried even
   * if its stage succeeds.
   */
  public Cancellable process(BiFunction<Attempt<T>, Ownership, ? extends CompletionStage<?>> work) {
    check(work);
    return start(
        worker.singleThreadedByDefault(),
        (attempt, claim) -> Callbacks.completion(work.apply(attempt, claim)));
  }

  private void check(Object work) {
    DroppedStageCheck.of(work)
        .report(service.protocol().system(), "the queue '%s'".formatted(name));
  }

  private Cancellable start(
      WorkerSettings settings,
      BiFunction<Attempt<T>, Ownership, ? extends CompletionStage<?>> work) {
    var unreadable = new UnreadableJobs(service, name);
    Worker.Reader reader =
        job -> {
          var attempt = new Attempt<>(job.job(), read(job, unreadable), job.token(), job.attempt());
          return claim -> work.apply(attempt, claim);
        };
    var shutdown = new CompletableFuture<CompletionStage<Done>>();
    var cancelled = new CompletableFuture<Done>();
    var task =
        service.workers.start(
            Worker.until(
                shutdown,
                cancelled,
                Worker.create(service.protocol(), name, settings, service.clockDrift, reader)),
            OwnThreads.DISPATCHER,
            () -> {
              shutdown.complete(service.drained);
              return new CompletableFuture<>(); // The worker stops by itself.
            });
    var handle =
        new WorkerHandle(service.workers.listed(task, String.valueOf(name), this), cancelled);
    var system = service.protocol().system();
    OpenedQueues.note(system, String.valueOf(name), true);
    String title =
        "worker %d of the queue %s".formatted(service.workersStarted.incrementAndGet(), name);
    var due = DueWork.register(system, title, () -> outlook(unreadable.hasMetAny()));
    cancelled.thenRun(() -> Handles.remove(system, title, due));
    return handle;
  }

  private T read(Job.Taken job, UnreadableJobs unreadable) {
    try {
      return payloads.readOfAnyBuild(job.payload());
    } catch (JsonValues.UnreadableException e) {
      unreadable.met(job.job(), e.getMessage());
      throw e;
    }
  }

  /** A ready job is work only if its queue has a worker that may be able to read it. */
  private CompletionStage<Outlook> outlook(boolean hasMetUnreadable) {
    var lanes =
        Stream.of(Claims.Lane.values())
            .filter(it -> it != Claims.Lane.UNREADABLE || !hasMetUnreadable)
            .toList();
    return service
        .ask(new Claims.CountReady(name, lanes))
        .thenApply(
            it ->
                it.ready() > 0
                    ? Outlook.busyWith("the ready jobs of the queue " + name)
                        .plusProgress(it.ready())
                    : Outlook.IDLE);
  }

  /** Cancelling the task itself would end the claims of the jobs that still run. */
  private record WorkerHandle(Cancellable task, CompletableFuture<Done> cancelled)
      implements Cancellable {
    @Override
    public boolean cancel() {
      return !task.isCancelled() && cancelled.complete(Done.done());
    }

    @Override
    public boolean isCancelled() {
      return task.isCancelled() || cancelled.isDone();
    }
  }
}
