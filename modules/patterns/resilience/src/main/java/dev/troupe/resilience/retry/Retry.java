package dev.troupe.resilience.retry;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.node.NodeContext;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.Results;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;

/** Retries a failed call with backoff, within its deadline and a budget that all callers share. */
public final class Retry implements Guard {

  private final String name;
  private final RetrySettings settings;
  private final ActorSystem<?> system;
  private final NodeContext node;
  private final RandomGenerator random;
  private final RetryBudget budget;

  /**
   * Creates a guard with a full budget.
   *
   * @param name of the dependency
   */
  public Retry(String name, RetrySettings settings, ActorSystem<?> system, NodeContext node) {
    this.name = name;
    this.settings = settings;
    this.system = system;
    this.node = node;
    this.random = node.random("retry-" + name);
    this.budget = new RetryBudget(settings.budgetRatio(), settings.budgetMost());
  }

  /**
   * {@inheritDoc} If no attempt succeeds, the stage fails with the last attempt's failure. Once the
   * caller cancels or completes the stage, no further attempt starts.
   */
  @Override
  public <T> CompletionStage<T> call(Deadline deadline, Call<T> call) {
    budget.called();
    var result = new CompletableFuture<T>();
    attempt(deadline, NestedAttempts.of(call), 1, result);
    return result;
  }

  private <T> void attempt(
      Deadline deadline, Call<T> call, int number, CompletableFuture<T> result) {
    if (result.isDone()) {
      return;
    }
    call.tried(deadline)
        .thenAccept(value -> Results.deliver(result, value))
        .exceptionallyCompose(
            failure ->
                result.isDone()
                    ? CompletableFuture.completedStage(null)
                    : pause(deadline, number, Guard.cause(failure)))
        .whenComplete(
            (paused, failure) -> {
              if (failure == null) {
                attempt(deadline, call, number + 1, result);
              } else {
                result.completeExceptionally(new CompletionException(Guard.cause(failure)));
              }
            });
  }

  /** Completes when the next attempt is due, or fails with this failure if there is to be none. */
  private CompletionStage<Void> pause(Deadline deadline, int number, Throwable failure) {
    if (isFinal(failure) || number >= settings.maxAttempts()) {
      return CompletableFuture.failedStage(failure);
    }
    Duration delay = settings.backoff().delay(number, nextRandom());
    if (failure instanceof RetryAfter asked && asked.retryAfter().compareTo(delay) > 0) {
      delay = asked.retryAfter();
    }
    if (delay.compareTo(deadline.left()) >= 0) {
      return givenUp("deadline", failure);
    }
    if (!budget.withdraw()) {
      return givenUp("budget", failure);
    }
    node.trace().measure("retry", "dependency", name);
    var due = new CompletableFuture<Void>();
    Actors.schedule(system, delay, () -> due.complete(null));
    return due;
  }

  private static boolean isFinal(Throwable failure) {
    return failure instanceof CallNotPermittedException
        || failure instanceof FinalFailure
        || FailureKind.of(failure).isRejection();
  }

  private <T> CompletionStage<T> givenUp(String reason, Throwable failure) {
    node.trace().emit("retry-given-up", "dependency", name, "for-want-of", reason);
    return CompletableFuture.failedStage(failure);
  }

  private synchronized double nextRandom() {
    return random.nextDouble();
  }
}
