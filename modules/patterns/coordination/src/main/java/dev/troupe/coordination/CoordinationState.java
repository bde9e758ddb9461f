package dev.troupe.coordination;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.replicatedlog.Deferral;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.RowLog;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Batch;
import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.RestorableState;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.LeaderCommands.Context;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.KeySpace;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.FirstAttempt;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.JobCommands;
import dev.troupe.coordination.jobs.JobStore;
import dev.troupe.coordination.jobs.Jobs;
import dev.troupe.coordination.jobs.StoredJobs;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lease.Leases;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.lock.Locks;
import dev.troupe.coordination.ratelimit.Limit;
import dev.troupe.coordination.ratelimit.Limits;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.apiguardian.api.API;
import org.pcollections.TreePMap;

/**
 * The replicated state of the coordination group.
 *
 * <p>Keys, jobs, leases (with their locks and rate limit shares) and idempotency keys are four
 * pools, each with a {@link Quota} of its own, so that a full pool never blocks the requests that
 * drain it. Below {@link FeatureLevel#LEVEL_1} they share {@code max-entries} and have no limit in
 * bytes.
 */
@API(status = API.Status.INTERNAL)
public record CoordinationState(
    Leases leases,
    Locks locks,
    KeySpace keys,
    Jobs jobs,
    StoredJobs stored,
    Limits limits,
    IdempotencyKeys idempotencyKeys,
    Quota quota,
    int featureLevel)
    implements RestorableState<CoordinationState> {

  /**
   * The stored form.
   *
   * @param most {@code max-entries}
   * @param idempotencyKeys empty in snapshots of builds that predate them
   * @param baseline empty below feature level 2
   * @param stored empty until the group uses rows
   */
  public record Image(
      Leases leases,
      Locks locks,
      KeySpace keys,
      Jobs jobs,
      Limits limits,
      long most,
      Optional<IdempotencyKeys> idempotencyKeys,
      Optional<Quota.Baseline> baseline,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<StoredJobs> stored) {}

  static final CborForm<CoordinationState> CODEC =
      new CborForm<>(
          Image.class,
          Lease.class,
          Lock.class,
          Key.class,
          Job.class,
          Claims.class,
          Limit.class,
          Requests.class,
          LeaderCommands.class,
          RowLog.class,
          Batch.class);

  private static final String REASON_DROPPED = "(no space for the reason)";

  static CoordinationState empty(CoordinationSettings settings) {
    return new CoordinationState(
        Leases.NONE,
        Locks.NONE,
        KeySpace.empty(settings.history()),
        Jobs.NONE,
        StoredJobs.NONE,
        Limits.NONE,
        IdempotencyKeys.NONE,
        settings.quota(),
        FeatureLevel.INITIAL);
  }

  @Override
  public Object image() {
    return new Image(
        leases,
        locks,
        keys,
        jobs,
        limits,
        quota.maxEntries(),
        Optional.of(idempotencyKeys),
        quota.baseline(),
        Optional.of(stored).filter(it -> it.rows().usesRows()));
  }

  @Override
  public CoordinationState withImage(Object stored) {
    var image = (Image) stored;
    return new CoordinationState(
        image.leases().recounted(),
        image.locks().recounted(),
        image.keys().recounted(),
        image.jobs().recounted().atFeatureLevel(featureLevel),
        image.stored().orElse(StoredJobs.NONE),
        image.limits().recounted(),
        image.idempotencyKeys().orElse(IdempotencyKeys.NONE),
        new Quota(image.most(), quota.maxBytes(), quota.historyBytes(), image.baseline()),
        featureLevel);
  }

  @Override
  public SortedMap<String, Long> foundingLimits() {
    var rules = new TreeMap<String, Long>();
    rules.put(Quota.MAX_ENTRIES, quota.maxEntries());
    quota.maxBytes().ifPresent(bytes -> rules.put(Quota.MAX_BYTES, bytes));
    rules.put(Quota.HISTORY_BYTES, quota.historyBytes());
    rules.put("history", (long) keys.kept());
    return rules;
  }

  @Override
  public CoordinationState limitedBy(SortedMap<String, Long> rules) {
    int history = rules.getOrDefault("history", (long) keys.kept()).intValue();
    return new CoordinationState(
        leases,
        locks,
        keys.keeping(history),
        jobs,
        stored,
        limits,
        idempotencyKeys,
        quota.under(rules),
        featureLevel);
  }

  @Override
  public CoordinationState atFeatureLevel(int level) {
    var next =
        level >= FeatureLevel.LEVEL_2 && quota.baseline().isEmpty()
            ? quota.with(QuotaCheck.baseline(this))
            : quota;
    return new CoordinationState(
        leases,
        locks,
        keys,
        jobs.atFeatureLevel(level),
        stored,
        limits,
        idempotencyKeys,
        next,
        level);
  }

  @Override
  public Step<CoordinationState> apply(Change<?> change, long time) {
    return apply(change, time, Context.NONE);
  }

  Step<CoordinationState> apply(Change<?> change, long time, Context context) {
    var done = new LeaderCommands.Done();
    return switch (change) {
      case LeaderCommands.Prepared it -> Envelopes.apply(this, it, time);
      case Batch.Changes it -> Envelopes.apply(this, it, time, context);
      case Requests.Once it -> Envelopes.apply(this, it, time, context);
      case Requests.WriteAndEnqueue it -> it.applyTo(this, time);
      case Requests.EnqueueAndRecord it -> it.applyTo(this, time);
      case LeaderCommands.SetDate(long date) -> Step.of(with(jobs.at(date, time)), done);
      case LeaderCommands.LoadJobs(var position, var scan) -> {
        var loaded = jobStore().loaded(position, scan, context.rows());
        yield then(JobCommands.afterLoad(loaded, position.queue(), time), this::with)
            .replying(done);
      }
      case RowLog.Command it ->
          then(
              stored.rows().apply(it),
              rows -> with(with(jobs, stored.with(rows)).jobStore().relieved()));
      case Claims.EnqueueAt it when jobs.dueTimes().isEmpty() -> Step.of(this, Deferral.INSTANCE);
      case Claims.EnqueueTraced it when it.at().isPresent() && jobs.dueTimes().isEmpty() ->
          Step.of(this, Deferral.INSTANCE);
      default -> applyWithinQuota(change, time, context);
    };
  }

  private Step<CoordinationState> applyWithinQuota(Change<?> change, long time, Context context) {
    boolean unattached = change instanceof Key.Write write && write.lease() == 0;
    if (change instanceof Lease.Bound bound && !unattached && !leases.has(bound.lease())) {
      return Step.refused(
          this,
          "lease %d has ended or never existed: request a new lease".formatted(bound.lease()));
    }
    var step = execute(change, time, context);
    var violation = new QuotaCheck(this, step.state()).violation(change);
    // A revocation grows the job pool, because it gives each claimed job a reason for its failure.
    if (violation.isEmpty()
        || change instanceof Lease.Revoke && featureLevel >= FeatureLevel.LEVEL_2) {
      return step;
    }
    // A worker must be able to return its job, however full the queue is.
    return switch (change) {
      case Job.Fail fail -> execute(withoutReason(fail), time, context);
      case Claims.Return(var fail, var cause) ->
          execute(new Claims.Return(withoutReason(fail), cause), time, context);
      case Change<?> it when stored.rows().isFull() && new Needs(it).addsRows() ->
          Step.of(this, Deferral.INSTANCE);
      default -> Step.refused(this, violation.get());
    };
  }

  private static Job.Fail withoutReason(Job.Fail fail) {
    return new Job.Fail(fail.job(), fail.token(), REASON_DROPPED, fail.delay());
  }

  private Step<CoordinationState> execute(Change<?> change, long time, Context context) {
    return switch (change) {
      case Lease.Revoke revoke -> revoke(revoke, time);
      case Lease.Command<?> it -> then(leases.apply(it, time), this::with);
      case Lock.Command<?> it -> then(locks.apply(it), this::with);
      case Requests.Hold(var acquire) -> then(locks.hold(acquire), this::with);
      case Requests.Withdraw it ->
          then(locks.withdraw(it.name(), it.lease(), it.ticket()), this::with);
      case Key.Write it -> then(keys.apply(it), this::with);
      case Limit.Claim it -> then(limits.claim(it, featureLevel), this::with);
      default -> {
        var step = JobCommands.apply(jobStore(), change, time, context.rows());
        yield then(
            featureLevel >= FeatureLevel.LEVEL_5 ? FirstAttempt.recordedIn(step, time) : step,
            this::with);
      }
    };
  }

  private Step<CoordinationState> revoke(Lease.Revoke revoke, long time) {
    var over = leases.has(revoke.lease()) ? List.of(revoke.lease()) : List.<Long>of();
    var step = leases.apply(revoke, time);
    var ended = with(step.state()).end(over, time);
    return ended.replying(step.reply());
  }

  private static <P> Step<CoordinationState> then(
      Step<P> step, Function<P, CoordinationState> with) {
    return new Step<>(with.apply(step.state()), step.reply(), step.touched(), step.events());
  }

  private CoordinationState with(Leases other) {
    return new CoordinationState(
        other, locks, keys, jobs, stored, limits, idempotencyKeys, quota, featureLevel);
  }

  private CoordinationState with(Locks other) {
    return new CoordinationState(
        leases, other, keys, jobs, stored, limits, idempotencyKeys, quota, featureLevel);
  }

  private CoordinationState with(KeySpace other) {
    var trimmed =
        featureLevel < FeatureLevel.LEVEL_1 ? other : other.withHistoryWithin(quota.historyBytes());
    return new CoordinationState(
        leases, locks, trimmed, jobs, stored, limits, idempotencyKeys, quota, featureLevel);
  }

  CoordinationState with(Jobs other) {
    return with(other, stored);
  }

  private CoordinationState with(JobStore other) {
    return with(other.heap(), other.stored());
  }

  private CoordinationState with(Jobs inHeap, StoredJobs inRows) {
    return new CoordinationState(
        leases, locks, keys, inHeap, inRows, limits, idempotencyKeys, quota, featureLevel);
  }

  CoordinationState with(KeyStore other) {
    return with(other.heap()).with(jobs, stored.with(other.rows()));
  }

  JobStore jobStore() {
    return new JobStore(jobs, stored, quota.poolBytes());
  }

  KeyStore keyStore() {
    return new KeyStore(idempotencyKeys, stored.rows(), quota);
  }

  private CoordinationState with(Limits other) {
    return new CoordinationState(
        leases, locks, keys, jobs, stored, other, idempotencyKeys, quota, featureLevel);
  }

  private CoordinationState with(IdempotencyKeys other) {
    return new CoordinationState(
        leases, locks, keys, jobs, stored, limits, other, quota, featureLevel);
  }

  @Override
  public Optional<?> answer(Ask<?> question) {
    return switch (question) {
      case Lease.Browse it -> leases.answer(it);
      case Lock.Look it -> locks.answer(it);
      case Lock.Browse it -> Optional.of(locks.page(it, leases));
      case Lock.Observe it -> locks.answer(it);
      case Lock.AwaitTurn it -> locks.answer(it);
      case Key.Get it -> keys.answer(it);
      case Key.Browse it -> keys.answer(it);
      case Key.Watch it -> keys.answer(it);
      case Job.AwaitWork it -> JobCommands.answer(jobStore(), it);
      case Job.Browse it -> JobCommands.answer(jobStore(), it);
      case Claims.Await it -> JobCommands.answer(jobStore(), it);
      case Claims.GetUsage it -> JobCommands.answer(jobStore(), it);
      case Claims.CountReady it -> JobCommands.answer(jobStore(), it);
      case Limit.Look it -> limits.answer(it);
      case Requests.ListQueues it -> Optional.of(Listings.queues(jobStore(), it));
      case Requests.ListLocks it -> Optional.of(Listings.locks(locks, it));
      case Requests.FindEnqueued(String key) ->
          Optional.of(keyStore().enqueuedJob(key, Evidence.NONE));
      case Requests.FindJob(long job) ->
          Optional.of(Requests.JobQueue.of(Optional.ofNullable(jobs.items().get(job)), jobs));
      default -> throw new IllegalArgumentException("not a coordination query: " + question);
    };
  }

  /** A waiting watcher has seen all earlier writes, even if they have been compacted since. */
  @Override
  public Optional<?> answerAfter(CoordinationState before, Awaited<?> question) {
    return question instanceof Key.Watch(String beginning, long after, int count)
        ? keys.answer(new Key.Watch(beginning, Math.max(after, before.keys.revision()), count))
        : answer(question);
  }

  @Override
  public Optional<?> soFar(Awaited<?> question) {
    return question instanceof Key.Watch watch // this member may lag behind the caller
        ? Optional.of(new Key.Events(List.of(), Math.max(watch.after(), keys.revision())))
        : Optional.empty();
  }

  @Override
  public boolean needsTime() {
    return true;
  }

  @Override
  public long nextDue() {
    return Math.min(
        Math.min(leases.nextDue(), locks.nextDue()),
        Math.min(jobs.nextDue(), idempotencyKeys.expiries().next()));
  }

  @Override
  public Step<CoordinationState> pass(long time) {
    var steps = new Steps();
    var ended = steps.take(with(leases.pass(time).state()).end(leases.over(time), time));
    return steps.endingIn(
        ended
            .with(steps.take(ended.locks.pass(time)))
            .with(steps.take(JobCommands.pass(ended.jobStore(), time)))
            .with(idempotencyKeys.expire(time)));
  }

  @Override
  public boolean hasApplicationData() {
    return jobs.size() + stored.count() > 0
        || keys.values().values().stream().anyMatch(it -> it.lease() == 0);
  }

  /**
   * Ids of leases and jobs and revisions of keys continue there too, since others remember them.
   */
  @Override
  public Step<CoordinationState> afterRestore(long firstToken, long time) {
    return with(new Leases(TreePMap.empty(), Timetable.EMPTY, firstToken, time, 0))
        .with(new Locks(TreePMap.empty(), Attached.NONE, Timetable.EMPTY, firstToken, 0))
        .with(keys.continuingAfter(firstToken))
        .with(jobs.continuingAfter(firstToken))
        .end(List.copyOf(leases.held().keySet()), time);
  }

  @Override
  public CoordinationState skipTokens(LongUnaryOperator skip) {
    long lease = skip.applyAsLong(leases.last());
    long token = skip.applyAsLong(locks.last());
    return with(new Leases(leases.held(), leases.ends(), lease, leases.now(), leases.bytes()))
        .with(new Locks(locks.entries(), locks.leases(), locks.delayed(), token, locks.bytes()))
        .with(jobs.continuingAfter(skip.applyAsLong(jobs.last())));
  }

  /** Releases everything that is attached to these leases. */
  private Step<CoordinationState> end(List<Long> over, long time) {
    var steps = new Steps();
    CoordinationState left = this;
    for (long lease : over) {
      left = left.with(steps.take(left.locks.leaseEnded(lease, time)));
      left = left.with(steps.take(left.keys.leaseEnded(lease)));
      left = left.with(steps.take(left.jobs.leaseEnded(lease, time)));
      left = left.with(steps.take(left.limits.leaseEnded(lease)));
    }
    return steps.endingIn(left);
  }
}
