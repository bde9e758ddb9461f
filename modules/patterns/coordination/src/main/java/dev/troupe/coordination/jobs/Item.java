package dev.troupe.coordination.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.coordination.Timetable;
import dev.troupe.coordination.jobs.Claims.Cause;
import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.jobs.Job.Details;
import dev.troupe.coordination.jobs.Job.Enqueue;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/**
 * A job that has not been completed.
 *
 * @param attempt the number of the latest attempt; 0 before the first
 * @param lease the lease of the worker that has claimed it, or 0
 * @param token the token of the latest attempt
 * @param until when its delay, claim or retention expires, or 0; see {@link Jobs#due}. Of a ready
 *     job, see {@link #readySince}
 * @param why the reason for the latest failure
 * @param history empty until a command of {@link Claims} changes the job, so older logs replay
 *     unchanged
 * @param firstAttempt its date, which a redrive keeps; 0 before it, and below feature level 5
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
    String why,
    Optional<History> history,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> trace,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long firstAttempt) {
  /**
   * A job that crashes its worker's node must not do so for all of its attempts. Replay depends on
   * this value.
   */
  private static final int MAX_LOST_WORKERS = 5;

  static final long ORDERS_PER_LANE = 1L << 60;

  /**
   * How the job's latest attempts ended.
   *
   * @param lostWorkers the attempts in a row whose lease ended
   * @param retention the milliseconds for which it may be a dead letter; 0 for no limit
   */
  public record History(Lane lane, int lostWorkers, long retention) {}

  public enum State {
    READY,
    DELAYED,
    TAKEN,
    DEAD
  }

  /** Creates a job that may start at {@code from}, or immediately if that is 0. */
  static Item of(Enqueue wanted, long from, Optional<String> trace) {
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
            "",
            Optional.empty(),
            trace,
            0)
        .waiting(from, "");
  }

  private Item with(State next, int tried, long whose, long newToken, long end, String reason) {
    return new Item(
        queue,
        payload,
        priority,
        attempts,
        next,
        tried,
        whose,
        newToken,
        end,
        reason,
        history,
        trace,
        firstAttempt);
  }

  private Item with(Optional<History> other) {
    return new Item(
        queue,
        payload,
        priority,
        attempts,
        state,
        attempt,
        lease,
        token,
        until,
        why,
        other,
        trace,
        firstAttempt);
  }

  Item firstAttemptedAt(long date) {
    return new Item(
        queue, payload, priority, attempts, state, attempt, lease, token, until, why, history,
        trace, date);
  }

  private Item with(Lane lane, int lostWorkers, long retention) {
    return with(Optional.of(new History(lane, lostWorkers, retention)));
  }

  Lane lane() {
    return history.map(History::lane).orElse(Lane.NEW);
  }

  long retention() {
    return history.map(History::retention).orElse(0L);
  }

  Item retainedFor(long millis) {
    return with(lane(), history.map(History::lostWorkers).orElse(0), millis);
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

  Item dated(long readySince) {
    return with(state, attempt, lease, token, Math.max(1, readySince), why);
  }

  /** Returns the date at which a ready job became due, unless that was below feature level 5. */
  public OptionalLong readySince() {
    return state == State.READY && until != 0 ? OptionalLong.of(until) : OptionalLong.empty();
  }

  private Item waiting(long from, String reason) {
    return from == 0
        ? with(State.READY, attempt, 0, token, 0, reason)
        : with(State.DELAYED, attempt, 0, token, Timetable.rounded(from), reason);
  }

  /** Dead-letters the job, or lets its next attempt start at {@code from}. */
  Item failed(String reason, long from, long now) {
    return attempt >= attempts ? dead(reason, now) : waiting(from > now ? from : 0, reason);
  }

  Item returned(Cause cause, String reason, long from, long now) {
    Item refunded = with(State.READY, attempt - 1, 0, token, 0, reason);
    return switch (cause) {
      case FAILED -> with(Lane.FAILED, 0, retention()).failed(reason, from, now);
      case TIMED_OUT -> with(Lane.TIMED_OUT, 0, retention()).failed(reason, from, now);
      case REJECTED -> dead(reason, now);
      case UNREADABLE -> refunded.with(Lane.UNREADABLE, 0, retention());
      case SHUTDOWN -> refunded;
    };
  }

  Item workerLost(long now) {
    var next = history.map(it -> new History(it.lane, it.lostWorkers + 1, it.retention));
    return next.filter(it -> it.lostWorkers == MAX_LOST_WORKERS).isPresent()
        ? dead("its worker was lost in %d attempts in a row".formatted(MAX_LOST_WORKERS), now)
        : with(next).failed("its worker is gone", 0, now);
  }

  private Item dead(String reason, long now) {
    long end = retention() == 0 ? 0 : Timetable.rounded(now + retention());
    return with(State.DEAD, attempt, 0, token, end, reason);
  }

  Item redriven() {
    return with(State.READY, 0, 0, token, 0, why).with(Optional.empty());
  }

  /**
   * Orders the first jobs of the lanes: by highest priority, then FIFO. Ids and tokens share a
   * counter. A retry counts as of the highest priority, because its worker's runner limits the
   * share of retries.
   */
  long rank(long job) {
    return rank(job, takesTurns() ? 9 : priority);
  }

  private long rank(long job, int asPriority) {
    return ((long) (9 - asPriority) << 56) + (lane() == Lane.NEW ? job : token);
  }

  /**
   * A retry that became ready below feature level 5 keeps its priority, since its key is stored.
   */
  private boolean takesTurns() {
    return lane().isRetry() && readySince().isPresent();
  }

  /**
   * Returns the job's sort key in its queue. Unreadable jobs take turns whatever their priority:
   * they stay ready, so one that no worker can read would always be first. So do retries, behind
   * any that have kept their priority.
   */
  long order(long job) {
    return firstOrder(lane())
        + (lane() == Lane.UNREADABLE ? token : rank(job, takesTurns() ? 0 : priority));
  }

  static long firstOrder(Lane lane) {
    return lane.ordinal() * ORDERS_PER_LANE;
  }

  Details details(long job) {
    return new Details(job, payload, state.name().toLowerCase(Locale.ROOT), attempt, why);
  }
}
