package dev.troupe.coordination.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.QueueClass;
import dev.troupe.coordination.lease.Lease;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The protocol of a {@link Worker}. Below feature level 3 it falls back to that of {@link Job}. */
@API(status = API.Status.INTERNAL)
public final class Claims {
  private Claims() {}

  /**
   * The ready jobs of a queue, by how their latest attempt ended. Snapshots depend on the order of
   * the constants.
   */
  public enum Lane {
    NEW,
    FAILED,
    TIMED_OUT,
    UNREADABLE;

    boolean isRetry() {
      return this == FAILED || this == TIMED_OUT;
    }
  }

  /** Why a worker returns a job. The last two use up no attempt. */
  public enum Cause {
    FAILED,
    TIMED_OUT,
    REJECTED,
    UNREADABLE,
    SHUTDOWN
  }

  /** A command that changes jobs. */
  public sealed interface Command<R> extends Ask.Change<R> {
    @Override
    default int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_3;
    }

    @Override
    default QueueClass queueClass() {
      return QueueClass.DRAINING;
    }
  }

  /**
   * Claims the next job of these lanes.
   *
   * @param retention the milliseconds for which the job may be a dead letter; 0 for no limit
   */
  public record Claim(Job.Take take, List<Lane> lanes, long retention)
      implements Command<Claimed>, Lease.Bound {
    @Override
    public long lease() {
      return take.lease();
    }
  }

  public record Claimed(
      Optional<Job.Taken> job,
      Lane lane,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> trace) {

    public Claimed(Optional<Job.Taken> job, Lane lane) {
      this(job, lane, Optional.empty());
    }
  }

  /**
   * Claims up to this many jobs. It ends after one that is not new, since the worker limits those.
   * The leader answers it without a log entry if no job is left for it.
   */
  public record ClaimMany(Claim claim, int max) implements Ask.Change<ClaimedMany>, Lease.Bound {
    @Override
    public long lease() {
      return claim.lease();
    }

    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_4;
    }

    @Override
    public QueueClass queueClass() {
      return QueueClass.DRAINING;
    }
  }

  public record ClaimedMany(List<Claimed> jobs) {}

  /**
   * Adds a job that is due at a time of the calendar.
   *
   * @param at in epoch milliseconds
   */
  public record EnqueueAt(Job.Enqueue job, long at) implements Command<Job.Enqueued> {
    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_4;
    }

    @Override
    public QueueClass queueClass() {
      return QueueClass.ORDINARY;
    }
  }

  /**
   * Enqueues a job together with the trace context of its caller.
   *
   * @param at as in {@link EnqueueAt}; empty for the job's delay
   */
  public record EnqueueTraced(Job.Enqueue job, Optional<Long> at, String trace)
      implements Command<Job.Enqueued> {

    /** Returns the same request without the trace. */
    public Ask.Change<Job.Enqueued> plain() {
      return at.<Ask.Change<Job.Enqueued>>map(it -> new EnqueueAt(job, it)).orElse(job);
    }

    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_4;
    }

    @Override
    public QueueClass queueClass() {
      return QueueClass.ORDINARY;
    }
  }

  /** Reports that an attempt did not complete its job. */
  public record Return(Job.Fail fail, Cause cause) implements Command<Job.Reply> {}

  /** Deletes a job unless a worker has claimed it, as {@link Job.Discard} does below level 5. */
  public record DiscardUnclaimed(long job) implements Command<Job.Reply> {
    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_5;
    }
  }

  /** Waits until a job of these lanes is ready. */
  public record Await(String queue, List<Lane> lanes) implements Ask.Awaited<Job.Work> {
    @Override
    public String topic() {
      return Job.topic(queue);
    }
  }

  /** Asks how many jobs are ready, without waiting for one. Only a test that skips time does. */
  public record CountReady(String queue, List<Lane> lanes) implements Ask<Job.Work> {}

  public record GetUsage(String queue) implements Ask<Usage> {}

  /** The size of one queue. Dead letters count as jobs too. */
  public record Usage(long jobs, long bytes, long deadLetters) {}
}
