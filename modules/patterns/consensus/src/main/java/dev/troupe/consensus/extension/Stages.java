package dev.troupe.consensus.extension;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.StageTracker;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * Makes the stages that pass between the extensions and the application's code, and has the {@link
 * StageTracker} track them.
 */
@API(status = API.Status.INTERNAL)
public final class Stages {

  private Stages() {}

  /**
   * Returns a copy of the code's stage, which also fails if the code throws or returns null. It
   * fails with the cause itself, not with a {@link CompletionException}.
   */
  public static <T> CompletionStage<T> call(Supplier<? extends CompletionStage<T>> code) {
    return cancellable(call -> code.get());
  }

  /** Like {@link #call}, for code that withdraws its request once the given future is cancelled. */
  public static <T> CompletionStage<T> cancellable(
      Function<CompletableFuture<?>, ? extends CompletionStage<T>> code) {
    return StageTracker.track(() -> copyOf(code));
  }

  private static <T> CompletionStage<T> copyOf(
      Function<CompletableFuture<?>, ? extends CompletionStage<T>> code) {
    var copy = new CompletableFuture<T>();
    // Composing would wrap each failure, at the cost of a stack trace.
    Callbacks.<T>stage(() -> code.apply(copy))
        .handle(
            (value, failure) ->
                failure == null
                    ? copy.complete(value)
                    : copy.completeExceptionally(
                        failure instanceof CompletionException
                            ? Objects.requireNonNullElse(failure.getCause(), failure)
                            : failure));
    return copy;
  }

  /**
   * Like {@link #call}, for work that an extension runs on the caller's behalf. The work may have
   * had effects before one of its own calls was unavailable, so a retry of the whole is not safe.
   */
  public static <T> CompletionStage<T> work(Supplier<? extends CompletionStage<T>> code) {
    return call(code)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    failure instanceof UnavailableException
                        ? new OutcomeUnknownException(
                                "the work had started when one of its calls failed: "
                                    + failure.getMessage())
                            .initCause(failure)
                        : failure));
  }
}
