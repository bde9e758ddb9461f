package dev.troupe.coordination.jobs;

import dev.troupe.coordination.Timetable;
import dev.troupe.coordination.jobs.Job.Details;
import dev.troupe.coordination.jobs.Job.Enqueue;
import java.util.Locale;
import org.apiguardian.api.API;

/**
 * A job that has not been completed.
 *
 * @param attempt the number of the latest attempt; 0 before the first
 * @param lease the lease of the worker that has claimed it, or 0
 * @param token the token of the latest attempt
 * @param until when its delay or claim expires, or 0
 * @param why the reason for the latest failure
 */
@API(status = API.Status.INTERNAL)
public record Item(
    String queue,
    String payload,
    int priority,
    int attempts,
    State state,
    int attempt,
    long lease,
    long token,
    long until,
    String why) {

  public enum State {
    READY,
    DELAYED,
    TAKEN,
    DEAD
  }

  /** Creates a job that may start at {@code from}, or immediately if that is 0. */
  static Item of(Enqueue wanted, long from) {
    return new Item(
            wanted.queue(),
            wanted.payload(),
            wanted.priority(),
            wanted.attempts(),
            State.READY,
            0,
            0,
            0,
            0,
            "")
        .waiting(from, "");
  }

  private Item with(State next, int tried, long whose, long newToken, long end, String reason) {
    return new Item(queue, payload, priority, attempts, next, tried, whose, newToken, end, reason);
  }

  Item taken(long by, long newToken, long end) {
    return with(State.TAKEN, attempt + 1, by, newToken, Timetable.rounded(end), why);
  }

  Item until(long end) {
    return with(state, attempt, lease, token, Timetable.rounded(end), why);
  }

  Item ready() {
    return with(State.READY, attempt, 0, token, 0, why);
  }

  private Item waiting(long from, String reason) {
    return from == 0
        ? with(State.READY, attempt, 0, token, 0, reason)
        : with(State.DELAYED, attempt, 0, token, Timetable.rounded(from), reason);
  }

  /** Dead-letters the job, or lets its next attempt start at {@code from}. */
  Item failed(String reason, long from, long now) {
    return attempt >= attempts
        ? with(State.DEAD, attempt, 0, token, 0, reason)
        : waiting(from > now ? from : 0, reason);
  }

  Item redriven() {
    return with(State.READY, 0, 0, token, 0, why);
  }

  /** Returns the job's sort key in its queue: highest priority first, then FIFO. */
  long order(long job) {
    return ((long) (9 - priority) << 56) + job;
  }

  Details details(long job) {
    return new Details(job, payload, state.name().toLowerCase(Locale.ROOT), attempt, why);
  }
}
