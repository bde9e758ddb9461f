package dev.troupe.resilience.retry;

import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apiguardian.api.API;

/**
 * The attempts of a guarded call that a saga step, job or handler makes within one attempt of its
 * own. The outer attempt learns if a request is repeated after an unknown outcome, because a
 * rejection then proves nothing. Once the outer attempt has failed, no further request is sent,
 * because an operator may be settling it. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class NestedAttempts<T> implements Guard.Call<T> {
  private final StageTracker outer;
  private final Guard.Call<T> call;

  /** The attempts that may have had an effect. */
  private final AtomicInteger inDoubt = new AtomicInteger();

  private NestedAttempts(StageTracker outer, Guard.Call<T> call) {
    this.outer = outer;
    this.call = call;
  }

  /** Ties the call to the attempt that this thread runs, if there is one. */
  public static <T> Guard.Call<T> of(Guard.Call<T> call) {
    return StageTracker.current()
        .<Guard.Call<T>>map(outer -> new NestedAttempts<>(outer, call))
        .orElse(call);
  }

  /** Returns whether an attempt that has failed like this has certainly had no effect. */
  public static boolean hadNoEffect(Throwable failure) {
    return FailureKind.of(failure).isRejection() || failure instanceof UnavailableException;
  }

  @Override
  public CompletionStage<T> begin(Deadline deadline) {
    if (outer.hasFailed()) {
      return CompletableFuture.failedStage(
          new CallNotPermittedException(
              CallNotPermittedException.By.DEADLINE,
              Duration.ZERO,
              "The attempt that made this call has failed."));
    }
    if (inDoubt.getAndIncrement() > 0) {
      outer.noteRepeatedRequest();
    }
    return call.tried(deadline)
        .whenComplete(
            (value, failure) -> {
              if (failure != null && isNotMade(Guard.cause(failure))) {
                inDoubt.decrementAndGet();
              }
            });
  }

  private static boolean isNotMade(Throwable failure) {
    return hadNoEffect(failure) || failure instanceof CallNotPermittedException;
  }
}
