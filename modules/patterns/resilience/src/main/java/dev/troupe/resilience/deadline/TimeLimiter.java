package dev.troupe.resilience.deadline;

import dev.troupe.core.actor.Actors;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.CallNotPermittedException.By;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Results;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** Abandons a call at its deadline or after a timeout, whichever comes first. */
public final class TimeLimiter implements Guard {

  private final ActorSystem<?> system;
  private final Duration timeout;
  private final double reserve;

  /**
   * Creates a time limiter.
   *
   * @param timeout the maximum duration of an attempt
   * @param reserve the fraction of that time that is subtracted from the callee's deadline, from 0
   *     to 1
   */
  public TimeLimiter(ActorSystem<?> system, Duration timeout, double reserve) {
    this.system = system;
    this.timeout = timeout;
    this.reserve = reserve;
  }

  /**
   * {@inheritDoc} The stage fails with {@link TimeoutException} if no result arrives in time. The
   * call may then have taken effect or not.
   */
  @Override
  public <T> CompletionStage<T> call(Deadline deadline, Call<T> call) {
    if (deadline.hasPassed()) {
      return CompletableFuture.failedFuture(
          new CallNotPermittedException(
              By.DEADLINE, Duration.ZERO, "Call rejected: its deadline has passed"));
    }
    Deadline own = deadline.within(timeout);
    Duration left = own.left();
    var answer = new CompletableFuture<T>();
    Cancellable alarm =
        Actors.schedule(
            system,
            left,
            () ->
                answer.completeExceptionally(new TimeoutException("Call timed out after " + left)));
    call.tried(own.earlier(reserve))
        .whenComplete(
            (value, failure) -> {
              alarm.cancel();
              if (failure == null) {
                Results.deliver(answer, value);
              } else {
                answer.completeExceptionally(Guard.cause(failure));
              }
            });
    return answer;
  }
}
