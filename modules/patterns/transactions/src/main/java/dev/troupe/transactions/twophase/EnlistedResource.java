package dev.troupe.transactions.twophase;

import dev.troupe.core.node.MonotonicClock;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import dev.troupe.transactions.twophase.Participant.Prepare;
import dev.troupe.transactions.twophase.Resource.Abort;
import dev.troupe.transactions.twophase.Resource.Vote;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Calls a {@link Resource} with a timeout, one call per branch at a time. Used by one actor. */
final class EnlistedResource {

  private final Resource resource;
  private final MonotonicClock clock;
  private final Duration timeout;
  private final TimeLimiter limiter;

  /** The last call of each unfinished branch. */
  private final SortedMap<String, CompletionStage<?>> lastCalls = new TreeMap<>();

  EnlistedResource(Resource resource, ActorSystem<?> system, TwoPhaseContext shared) {
    this.resource = resource;
    this.clock = shared.node().monotonic();
    this.timeout = shared.settings().timeout();
    this.limiter = new TimeLimiter(system, timeout, /* reserve= */ 0);
  }

  /** Returns the resource's vote; never fails. */
  CompletionStage<Vote> prepare(Prepare request) {
    String branch = request.attempt();
    return call(branch, deadline -> resource.prepare(branch, request.keys(), request.what()))
        .handle(
            (vote, failure) ->
                vote != null
                    ? vote
                    : new Abort(
                        "prepare failed: " + (failure == null ? "no vote" : Guard.cause(failure))));
  }

  /** Commits or rolls back a branch. */
  CompletionStage<?> finish(String branch, boolean commit) {
    return call(
        branch,
        deadline ->
            (commit ? resource.commit(branch) : resource.rollback(branch)).thenApply(done -> true));
  }

  /** Discards what is kept for a branch that has finished. */
  void release(String branch) {
    lastCalls.remove(branch);
  }

  private <T> CompletionStage<T> call(String branch, Guard.Call<T> call) {
    CompletionStage<T> next =
        lastCalls
            .getOrDefault(branch, CompletableFuture.completedStage(true))
            .handle((result, failure) -> true)
            .thenCompose(previous -> limiter.call(Deadline.in(clock, timeout), call));
    lastCalls.put(branch, next);
    return next;
  }
}
