package dev.troupe.coordination.jobs;

import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.node.MonotonicClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** One attempt of a {@link Worker}. The application sees it as its claim on the job. */
final class RunningJob implements Ownership {
  final Job.Taken job;
  final Claims.Lane lane;

  /** When the claim was requested, on the monotonic clock. */
  final long claimedAt;

  volatile long validUntil = Long.MIN_VALUE;
  private volatile boolean hasEnded;
  private final HeldLease lease;
  private final MonotonicClock clock;
  private final CompletableFuture<Done> lost = new CompletableFuture<>();

  RunningJob(
      Job.Taken job, Claims.Lane lane, long claimedAt, HeldLease lease, MonotonicClock clock) {
    this.job = job;
    this.lane = lane;
    this.claimedAt = claimedAt;
    this.lease = lease;
    this.clock = clock;
  }

  void end() {
    hasEnded = true;
  }

  void lose() {
    end();
    lost.complete(Done.done());
  }

  @Override
  public long token() {
    return job.token();
  }

  @Override
  public boolean isValid() {
    return !hasEnded && lease.isValid() && clock.nanos() < validUntil;
  }

  @Override
  public CompletionStage<Done> lost() {
    return lost.copy();
  }
}
