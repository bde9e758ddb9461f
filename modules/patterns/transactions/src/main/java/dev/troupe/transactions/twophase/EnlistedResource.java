package dev.troupe.transactions.twophase;

import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.settings.Keys;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.twophase.Participant.Prepare;
import dev.troupe.transactions.twophase.Resource.Abort;
import dev.troupe.transactions.twophase.Resource.Vote;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Calls a {@link Resource}, one call per branch at a time. Used by one actor. */
final class EnlistedResource {
  private final Resource resource;
  private final Duration timeout;
  private final Runner preparing;

  /** Has its own permits, because prepares may be waiting for the locks that its calls free. */
  private final Runner finishing;

  private final SortedMap<String, Call<Vote>> prepares = new TreeMap<>();
  private final SortedMap<String, Finish> finishes = new TreeMap<>();

  private record Finish(int attempt, CompletableFuture<?> result) {}

  EnlistedResource(Resource resource, ActorSystem<?> system, TwoPhaseContext shared) {
    var limit =
        CallLimit.strict(
            new Keys(system.settings().config())
                .integer("troupe.two-phase.max-concurrent-calls", 1, 1_000_000));
    this.resource = resource;
    this.timeout = shared.settings().timeout();
    this.preparing = new Runner(system, "resource", "prepare", limit);
    this.finishing = new Runner(system, "resource", "finish", limit);
  }

  /** Returns the resource's vote; never fails. The coordinator aborts if it is late. */
  CompletionStage<Vote> prepare(Prepare request) {
    String branch = request.attempt();
    Call<Vote> call =
        preparing.callAsync(
            new Attempt(branch, "prepare", 1, timeout),
            () -> resource.prepare(branch, request.keys(), request.what()));
    call.onSuccessAfterAbandonment(vote -> finishNow(branch, false, 1));
    prepares.put(branch, call);
    return call.result()
        .handle(
            (vote, failure) ->
                vote != null
                    ? vote
                    : new Abort(
                        "prepare failed: " + (failure == null ? "no vote" : Guard.cause(failure))));
  }

  /** Commits or rolls back a branch once its prepare has ended, or joins the call that does. */
  CompletionStage<?> finish(String branch, boolean commit) {
    Finish last = finishes.get(branch);
    if (last != null && !last.result().isCompletedExceptionally()) {
      return last.result();
    }
    int attempt = last == null ? 1 : last.attempt() + 1;
    var result = endOfPrepare(branch).thenCompose(ended -> finishNow(branch, commit, attempt));
    finishes.put(branch, new Finish(attempt, result.toCompletableFuture()));
    return result;
  }

  private CompletionStage<Boolean> endOfPrepare(String branch) {
    Call<Vote> prepare = prepares.remove(branch);
    return prepare == null || prepare.withdraw()
        ? CompletableFuture.completedStage(true)
        : prepare.result().handle((vote, failure) -> true);
  }

  private CompletionStage<Boolean> finishNow(String branch, boolean commit, int attempt) {
    return finishing
        .callAsync(
            new Attempt(branch, commit ? "commit" : "rollback", attempt, timeout),
            () ->
                (commit ? resource.commit(branch) : resource.rollback(branch))
                    .thenApply(done -> true))
        .result();
  }

  /** Discards what is kept for a branch that has finished. */
  void release(String branch) {
    finishes.remove(branch);
  }
}
