package dev.troupe.coordination.jobs;

import dev.troupe.consensus.state.Step;
import dev.troupe.core.calendar.LateRetries;
import dev.troupe.core.settings.Keys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * When a dead letter may have first used an idempotency key.
 *
 * @param date in epoch milliseconds
 * @param isEstimate whether it ran below feature level 5, which records no such date
 */
@API(status = API.Status.INTERNAL)
public record FirstAttempt(long date, boolean isEstimate) {
  private static final long DEFAULT_BACKOFF_MILLIS = 60_000;

  /** Returns empty unless the job is a dead letter whose age is known. */
  public static Optional<FirstAttempt> of(Item job, Jobs jobs) {
    if (job.state() != Item.State.DEAD || jobs.dueTimes().isEmpty()) {
      return Optional.empty();
    } else if (job.firstAttempt() != 0) {
      return Optional.of(new FirstAttempt(job.firstAttempt(), false));
    }
    long retries = (job.attempt() - 1) * DEFAULT_BACKOFF_MILLIS;
    return job.until() == 0
        ? Optional.empty()
        : Optional.of(new FirstAttempt(job.until() - job.retention() - retries, true));
  }

  /** Records the date in each job that this step has claimed for the first time. */
  public static Step<JobStore> recordedIn(Step<JobStore> step, long time) {
    JobStore store = step.state();
    Jobs jobs = store.heap();
    for (Job.Taken taken : claimsIn(step.reply())) {
      jobs = jobs.attempted(taken.job(), time);
    }
    return new Step<>(
        new JobStore(jobs, store.stored(), store.maxBytes()),
        step.reply(),
        step.touched(),
        step.events());
  }

  private static List<Job.Taken> claimsIn(Object reply) {
    return switch (reply) {
      case Job.Taken it -> List.of(it);
      case Claims.Claimed it -> it.job().stream().toList();
      case Claims.ClaimedMany(var all) -> all.stream().flatMap(it -> it.job().stream()).toList();
      default -> List.of();
    };
  }

  /** Throws if a retry of this job needs a confirmation. */
  public void check(long job, LateRetries retries) {
    (isEstimate ? retries.within(Keys.EARLIER_IDEMPOTENCY_TTL) : retries)
        .check("job " + job, Instant.ofEpochMilli(date));
  }
}
