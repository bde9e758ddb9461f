package dev.troupe.resilience;

import static dev.troupe.resilience.retry.NestedAttempts.hadNoEffect;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.retry.NestedAttempts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apiguardian.api.API;

/** The Pekko extension that guards calls to named {@link Dependency dependencies}. Thread-safe. */
@API(status = API.Status.STABLE)
public final class Resilience implements Extension {

  private static final PerSystem<Resilience> INSTANCE = new PerSystem<>(Resilience::new);

  private final ActorSystem<?> system;

  private Resilience(ActorSystem<?> system) {
    this.system = system;
  }

  public static Resilience get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Returns the guards with this name, configured by {@code troupe.resilience.NAME}. */
  public Dependency dependency(String name) {
    return Dependency.of(system, Troupe.get(system).node(), name);
  }

  /**
   * Makes an idempotent call with retry, circuit breaker, time limiter and bulkhead. If the call
   * fails with {@link RejectedException}, it is neither retried nor counted by the breaker.
   *
   * @param timeout of all attempts together
   * @return fails with {@link RejectedException} or {@link UnavailableException} only if no attempt
   *     can have had an effect. If one can, those failures, a timeout and a guard's rejection
   *     become {@link OutcomeUnknownException}. Any other exception of the last attempt is passed
   *     on. Cancelling the stage stops the retries
   */
  public <T> CompletionStage<T> call(String dependency, Duration timeout, Guard.Call<T> call) {
    Function<Deadline, CompletionStage<T>> tracked =
        StageTracker.inCurrentAttempt(NestedAttempts.of(call)::begin);
    return StageTracker.track(
        () -> StoppedNode.guard(system, () -> callGuarded(dependency, timeout, tracked::apply)));
  }

  private <T> CompletionStage<T> callGuarded(
      String dependency, Duration timeout, Guard.Call<T> call) {
    var inDoubt = new AtomicInteger(); // the attempts that may have had an effect
    Guard.Call<T> attempt =
        deadline -> {
          inDoubt.incrementAndGet();
          return call.tried(deadline)
              .whenComplete(
                  (value, failure) -> {
                    if (failure != null && hadNoEffect(Guard.cause(failure))) {
                      inDoubt.decrementAndGet();
                    }
                  });
        };
    var guarded =
        dependency(dependency).call(Deadline.in(system, timeout), attempt).toCompletableFuture();
    var result =
        guarded.exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    translate(dependency, Guard.cause(failure), inDoubt.get() > 0)));
    result.whenComplete((value, failure) -> guarded.cancel(false));
    return result;
  }

  private static Throwable translate(String dependency, Throwable failure, boolean isInDoubt) {
    boolean isOfGuard =
        failure instanceof CallNotPermittedException || failure instanceof TimeoutException;
    if (!isOfGuard && !(isInDoubt && hadNoEffect(failure))) {
      return failure;
    }
    String message = "The call to '%s' %s: %s";
    return (isInDoubt
            ? new OutcomeUnknownException(
                message.formatted(dependency, "may have taken effect", failure.getMessage()))
            : new UnavailableException(
                message.formatted(dependency, "was not made", failure.getMessage())))
        .initCause(failure);
  }
}
