package dev.troupe.coordination.jobs;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.OpenCalls;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.jobs.Claims.Cause;
import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends a worker's requests. A group below feature level 3 rejects those of {@link Claims}, and
 * then gets their counterparts in {@link Job}. All its jobs are in the lane {@code NEW}.
 */
record QueueClient(Coordination coordination, String queue, WorkerSettings settings) {
  /** How long a claim lasts unless it is extended. */
  static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration POLL_TIMEOUT = Duration.ofMinutes(10);
  private static final int MAX_COMPLETE_REQUESTS = 6;

  /** Like {@link #claim}, but takes a retry only if no other job is ready. */
  CompletionStage<Outcome<?>> claimFirstAttempts(HeldLease lease, List<Lane> lanes, int max) {
    return claim(lease, lanes.stream().filter(it -> !it.isRetry()).toList(), max)
        .thenCompose(
            outcome ->
                isEmpty(outcome)
                    ? claim(lease, lanes, max)
                    : CompletableFuture.<Outcome<?>>completedStage(outcome));
  }

  private static boolean isEmpty(Outcome<?> claim) {
    return switch (claim) {
      case Outcome.Answered<?>(Claims.ClaimedMany many) -> many.jobs().isEmpty();
      case Outcome.Answered<?>(Claims.Claimed one) -> one.job().isEmpty();
      default -> false;
    };
  }

  /** The reply is a {@link Claims.ClaimedMany}, or in an older group what one claim gets. */
  CompletionStage<Outcome<?>> claim(HeldLease lease, List<Lane> lanes, int max) {
    var take = new Job.Take(queue, lease.number(), VISIBILITY_TIMEOUT.toMillis());
    var claim = new Claims.Claim(take, lanes, settings.retention().toMillis());
    return send(new Claims.ClaimMany(claim, max))
        .thenCompose(
            outcome ->
                outcome instanceof Refused
                    ? ask(claim, take, coordination.patience())
                    : CompletableFuture.<Outcome<?>>completedStage(outcome));
  }

  CompletionStage<Outcome<?>> await(List<Lane> lanes) {
    return ask(new Claims.Await(queue, lanes), new Job.AwaitWork(queue), POLL_TIMEOUT);
  }

  CompletionStage<Outcome<Job.Reply>> extend(Job.Taken job) {
    return send(new Job.Extend(job.job(), job.token(), VISIBILITY_TIMEOUT.toMillis()));
  }

  /** Deletes a job that has succeeded, even if its claim has ended, unless it is claimed again. */
  CompletionStage<Outcome<Job.Reply>> complete(Job.Taken job) {
    return askUntilAnswered(new Job.Complete(job.job(), job.token()), MAX_COMPLETE_REQUESTS)
        .thenCompose(
            outcome ->
                outcome instanceof Outcome.Answered<?>(Job.Lost lost)
                    ? discardUnclaimed(job.job())
                    : CompletableFuture.completedStage(outcome));
  }

  private CompletionStage<Outcome<Job.Reply>> discardUnclaimed(long job) {
    return askUntilAnswered(new Claims.DiscardUnclaimed(job), MAX_COMPLETE_REQUESTS)
        .thenCompose(
            outcome ->
                outcome instanceof Refused
                    ? askUntilAnswered(new Job.Discard(job), MAX_COMPLETE_REQUESTS)
                    : CompletableFuture.completedStage(outcome));
  }

  private CompletionStage<Outcome<Job.Reply>> askUntilAnswered(
      Ask<Job.Reply> request, int maxRequests) {
    return send(request)
        .thenCompose(
            outcome ->
                outcome instanceof Outcome.Answered
                        || outcome instanceof Refused
                        || maxRequests == 1
                    ? CompletableFuture.completedStage(outcome)
                    : askUntilAnswered(request, maxRequests - 1));
  }

  CompletionStage<Outcome<?>> giveBack(Job.Taken job, Cause cause, String reason, Duration delay) {
    var fail = new Job.Fail(job.job(), job.token(), reason, delay.toMillis());
    return ask(new Claims.Return(fail, cause), fail, coordination.patience());
  }

  private CompletionStage<Outcome<?>> ask(Ask<?> request, Ask<?> fallback, Duration timeout) {
    return send(request, timeout)
        .thenCompose(
            outcome ->
                outcome instanceof Refused
                    ? send(fallback, timeout).<Outcome<?>>thenApply(it -> it)
                    : CompletableFuture.<Outcome<?>>completedStage(outcome));
  }

  private <R> CompletionStage<Outcome<R>> send(Ask<R> request) {
    return send(request, coordination.patience());
  }

  /** A claim would expire while its request or reply waited behind the application. */
  private <R> CompletionStage<Outcome<R>> send(Ask<R> request, Duration timeout) {
    var system = coordination.system();
    return OpenCalls.of(system)
        .ask(
            coordination.group(),
            StateClient.Overtaking.of(request),
            Actors.capped(timeout),
            OwnThreads.executor(system));
  }
}
