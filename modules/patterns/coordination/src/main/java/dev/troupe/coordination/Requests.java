package dev.troupe.coordination;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.QueueClass;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.jobs.FirstAttempt;
import dev.troupe.coordination.jobs.Item;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.Jobs;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.core.Bytes;
import dev.troupe.core.codec.EarlierDigest;
import dev.troupe.core.codec.RequestDigest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Requests that schedules and the HTTP API need, because they retry without a log session. */
@API(status = API.Status.INTERNAL)
public final class Requests {

  private Requests() {}

  /**
   * Applies a command once per idempotency key. A retry gets the first reply, and another command
   * under the same key gets {@link KeyReused}.
   *
   * @param content also identifies a retry whose bytes differ. A member of an earlier release
   *     ignores it, and rejects that retry. Neither reply changes the state
   * @param digest of its payload. Version 0.5 ignores it, so it is stored from feature level 5
   */
  public record Once(
      String key,
      Bytes command,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> content,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<RequestDigest> digest)
      implements Change<Object> {

    /** Wraps a command. */
    public static Once of(String key, Change<?> command) {
      return new Once(
          key,
          new Bytes(CoordinationState.CODEC.bytes(command)),
          Optional.empty(),
          Optional.empty());
    }

    /**
     * Returns a copy that matches every command with the same options and payload. Its content has
     * 16 bits for the options, and of the earlier digest 16 for the shape and 32 for the value.
     *
     * @param options the command without its payload
     */
    public Once identifiedBy(Change<?> options, RequestDigest payload, EarlierDigest earlier) {
      long hash = IdempotencyKeys.hash(of(key, options).command);
      long packed = (hash << 48) | ((earlier.shape() & 0xFFFFL) << 32) | (earlier.value() >>> 32);
      return new Once(key, command, Optional.of(packed), Optional.of(payload));
    }

    Once storableAt(int featureLevel) {
      return featureLevel >= FeatureLevel.LEVEL_5
          ? this
          : new Once(key, command, content, Optional.empty());
    }

    /** Returns whether this may be a retry of a request with that content and digest. */
    boolean mayRepeat(long first, Optional<RequestDigest> firstDigest) {
      Optional<Boolean> isSamePayload = digest.flatMap(it -> firstDigest.map(it::matches));
      return content
          .map(it -> it ^ first)
          .filter(differing -> differing >>> 48 == 0)
          .filter(differing -> isSamePayload.orElse(differing == 0 || differing >>> 32 != 0))
          .isPresent();
    }

    @Override
    public QueueClass queueClass() {
      return Envelopes.open(this, command).map(Change::queueClass).orElse(QueueClass.ORDINARY);
    }

    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_1;
    }
  }

  /** The idempotency key belongs to a different command. Nothing was changed. */
  public record KeyReused() {}

  /** Acquires a lock without counting a second acquisition by the lease that holds it. */
  public record Hold(Lock.Acquire acquire) implements Change<Lock.Reply>, Lease.Bound {

    @Override
    public long lease() {
      return acquire.lease();
    }

    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_1;
    }
  }

  /**
   * Removes a lease from a lock's queue, unless its ticket has been served. Unlike {@link
   * Lock.Release} it never frees a permit, which another request of the lease may have reported as
   * acquired. The reply is {@link Lock.Acquired} or {@link Lock.Gone}.
   */
  public record Withdraw(String name, long lease, long ticket) implements Change<Lock.Reply> {

    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_2;
    }

    @Override
    public QueueClass queueClass() {
      return QueueClass.DRAINING;
    }
  }

  /** Writes keys and adds a job atomically, if the write's conditions hold. */
  public record WriteAndEnqueue(Key.Write write, Job.Enqueue job)
      implements Change<Key.WriteReply> {
    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_3;
    }

    Step<CoordinationState> applyTo(CoordinationState state, long time) {
      var written = state.apply(write, time);
      if (!(written.reply() instanceof Key.Written)) {
        return written;
      }
      var enqueued = written.state().apply(job, time);
      var touched = Stream.concat(written.touched().stream(), enqueued.touched().stream()).toList();
      return enqueued.reply() instanceof Job.Enqueued
          ? new Step<>(enqueued.state(), written.reply(), touched, enqueued.events())
          : Step.of(state, enqueued.reply());
    }
  }

  /** Like {@link WriteAndEnqueue}, and also sets a key to the id of the job. */
  public record EnqueueAndRecord(WriteAndEnqueue first, String key)
      implements Change<Key.WriteReply> {

    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_4;
    }

    Step<CoordinationState> applyTo(CoordinationState state, long time) {
      var steps = new Steps();
      var enqueued = first.applyTo(state, time);
      if (!(enqueued.reply() instanceof Key.Written)) {
        return enqueued;
      }
      var put = Key.Operation.put(key, Long.toString(enqueued.state().jobs().last()));
      var recorded = steps.take(enqueued).apply(new Key.Write(0, List.of(), List.of(put)), time);
      return recorded.reply() instanceof Key.Written
          ? steps.endingIn(steps.take(recorded)).replying(enqueued.reply())
          : Step.of(state, recorded.reply());
    }
  }

  /** Looks up the queue of a job. */
  public record FindJob(long job) implements Ask<JobQueue> {}

  /**
   * The reply to {@link FindJob}.
   *
   * @param queue empty if there is no such job
   * @param deadLetter empty for any other job, or if its age is unknown. Version 0.5 omits it
   */
  public record JobQueue(
      Optional<String> queue,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<FirstAttempt> deadLetter) {
    static JobQueue of(Optional<Item> job, Jobs jobs) {
      return new JobQueue(job.map(Item::queue), job.flatMap(it -> FirstAttempt.of(it, jobs)));
    }
  }

  /**
   * Looks up the job that a {@link Once} with this key has added. A member of version 0.6.0 refuses
   * this query.
   */
  public record FindEnqueued(String key) implements Ask<EnqueuedJob> {}

  /**
   * The reply to {@link FindEnqueued}.
   *
   * @param job empty if the key is unknown, or belongs to another kind of command
   */
  public record EnqueuedJob(Optional<Long> job) {}

  /** Lists the queues that have jobs, in the order of their names. */
  public record ListQueues(String after, int limit) implements Ask<QueuePage> {}

  public record QueuePage(List<QueueSummary> queues, boolean more) {}

  /** The size of a queue. Dead letters count as jobs too. */
  public record QueueSummary(String name, long jobs, long bytes, long deadLetters) {}

  /** Lists the locks that are in use, in the order of their names. */
  public record ListLocks(String after, int limit) implements Ask<LockPage> {}

  public record LockPage(List<LockSummary> locks, boolean more) {}

  public record LockSummary(String name, int holders, int waiting) {}
}
