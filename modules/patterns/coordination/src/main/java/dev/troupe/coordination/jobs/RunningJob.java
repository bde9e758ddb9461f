package dev.troupe.coordination.jobs;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.Runner;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** One attempt of a {@link Worker}. The application sees it as its claim on the job. */
final class RunningJob implements Ownership {
  final Job.Taken job;
  final Claims.Lane lane;
  final Optional<String> trace;

  /** When the claim was requested, on the monotonic clock. */
  final long claimedAt;

  volatile long validUntil = Long.MIN_VALUE;
  volatile boolean isRead;
  volatile boolean hasTimedOut;

  /** Empty if the attempt has adopted the call of an earlier one. */
  Optional<Call<?>> call = Optional.empty();

  private boolean isRevoked;
  private volatile boolean hasSeenLoss;
  private volatile boolean isInFunction;
  private volatile boolean hasEnded;
  private final HeldLease lease;
  private final Coordination coordination;
  private final CompletableFuture<Done> lost = new CompletableFuture<>();

  RunningJob(Claims.Claimed claimed, long claimedAt, HeldLease lease, Coordination coordination) {
    this.job = claimed.job().orElseThrow();
    this.lane = claimed.lane();
    this.trace = claimed.trace();
    this.claimedAt = claimedAt;
    this.lease = lease;
    this.coordination = coordination;
  }

  void end() {
    hasEnded = true;
  }

  void lose() {
    if (!hasEnded) {
      end();
      lost.complete(Done.done());
    }
  }

  /** Interrupts work whose claim has ended. It does so once, so that the work can clean up. */
  void revoke() {
    if (!isRevoked) {
      isRevoked = true;
      interrupt();
    }
  }

  /** Asks the work to stop in every way that there is. */
  void interrupt() {
    if (isInFunction) {
      hasSeenLoss = true; // Code often swallows an interrupt, and returns.
    }
    call.ifPresent(Call::withdraw);
    lose();
    call.ifPresent(Call::interrupt);
  }

  boolean isHeld() {
    return !hasEnded && lease.isValid() && coordination.node().monotonic().nanos() < validUntil;
  }

  /** Runs the application's code. */
  CompletionStage<Done> run(Worker.Reader reader) {
    var work = reader.read(job);
    isRead = true;
    isInFunction = true;
    var stage = work.apply(this);
    isInFunction = false;
    return Objects.requireNonNull(stage, "the job's function returned null")
        .thenApply(result -> requireComplete());
  }

  /** Work that returns after it was asked to stop may have done only a part of the job. */
  private Done requireComplete() {
    if (hasSeenLoss) {
      throw new CancellationException("the job's function stopped because its claim was lost");
    }
    return Done.done();
  }

  @Override
  public long token() {
    return job.token();
  }

  @Override
  public boolean isValid() {
    boolean isValid = isHeld();
    if (!isValid) {
      hasSeenLoss = true;
    }
    return isValid;
  }

  @Override
  public CompletionStage<Done> lost() {
    return Runner.notification(
        coordination.system(),
        "job",
        Long.toString(job.job()),
        lost.whenComplete((done, never) -> hasSeenLoss = true));
  }
}
