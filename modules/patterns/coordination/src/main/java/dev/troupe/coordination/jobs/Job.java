package dev.troupe.coordination.jobs;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.QueueClass;
import dev.troupe.coordination.lease.Lease;
import java.util.List;

/** The protocol of job queues. One worker at a time claims a job, and failed jobs are retried. */
public final class Job {

  private Job() {}

  /** A command that changes jobs. */
  public sealed interface Command<R> extends Change<R> {
    @Override
    default QueueClass queueClass() {
      return switch (this) {
        case Enqueue enqueue -> QueueClass.ORDINARY;
        case Revive revive -> QueueClass.ORDINARY;
        case Extend extend -> QueueClass.RENEWAL;
        default -> QueueClass.DRAINING;
      };
    }
  }

  /**
   * Adds a job.
   *
   * @param priority from 0 to 9; higher priorities run first, and equal ones in FIFO order
   * @param delay the milliseconds before it may start, at most one year
   * @param attempts the number of attempts after which it is dead-lettered
   */
  public record Enqueue(String queue, String payload, int priority, long delay, int attempts)
      implements Command<Enqueued> {}

  public record Enqueued(long job) {}

  /**
   * Claims the next job, until the lease ends or the visibility timeout expires.
   *
   * @param millis the visibility timeout, which {@link Extend} prolongs
   */
  public record Take(String queue, long lease, long millis)
      implements Command<TakeReply>, Lease.Bound {}

  public sealed interface TakeReply {}

  /**
   * A claimed job.
   *
   * @param token the fencing token, which is higher than that of every earlier attempt at any job
   * @param attempt starts at 1
   */
  public record Taken(long job, long token, String payload, int attempt) implements TakeReply {}

  /** No job is ready. Wait with {@link AwaitWork}. */
  public record Empty() implements TakeReply {}

  /** Waits until a job is ready. Another worker may still claim it first. */
  public record AwaitWork(String queue) implements Awaited<Work> {
    @Override
    public String topic() {
      return Job.topic(queue);
    }
  }

  static String topic(String queue) {
    return "work/" + queue;
  }

  public record Work(int ready) {}

  /** Extends a claim to this many milliseconds from now. */
  public record Extend(long job, long token, long millis) implements Command<Reply> {}

  /** Reports that a job succeeded, and deletes it. */
  public record Complete(long job, long token) implements Command<Reply> {}

  /**
   * Reports that an attempt failed. The job is retried, or dead-lettered after its last attempt.
   *
   * @param delay the milliseconds before the next attempt
   */
  public record Fail(long job, long token, String why, long delay) implements Command<Reply> {}

  /** Redrives a dead-lettered job, with its full number of attempts. */
  public record Revive(long job) implements Command<Reply> {}

  /**
   * Deletes a job. A worker that runs it loses its claim, and interrupts it. Below feature level 5,
   * a claimed job stays and the reply is {@link Lost}.
   */
  public record Discard(long job) implements Command<Reply> {}

  public sealed interface Reply {}

  public record Done() implements Reply {}

  /**
   * Nothing was changed, because the job does not exist, is in another state, or belongs to a later
   * attempt.
   */
  public record Lost() implements Reply {}

  /**
   * Lists the jobs of a queue in the order of their ids.
   *
   * @param dead whether to list only dead-lettered jobs
   */
  public record Browse(String queue, boolean dead, long after, int most) implements Ask<Page> {}

  public record Page(List<Details> jobs, boolean more) {}

  /**
   * One job.
   *
   * @param state {@code ready}, {@code delayed}, {@code taken} or {@code dead}
   * @param why the reason for the latest failure, or empty
   */
  public record Details(long job, String payload, String state, int attempt, String why) {}
}
