package dev.troupe.core.runner;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.OutcomeUnknownException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Makes one attempt await the stages that its code gets from Troupe and then drops. A void lambda
 * accepts any call as its body, so the compiler does not catch that. Thread-safe.
 *
 * <p>{@link DroppedStageCheck} covers the stages of other libraries.
 */
@API(status = API.Status.INTERNAL)
public final class StageTracker {
  /**
   * Outlasts the timeouts of Troupe's requests. What takes longer, such as work under a lock, may
   * be meant to run in the background, or may wait for this attempt.
   */
  private static final Duration MAX_WAIT = Duration.ofSeconds(90);

  private static final ThreadLocal<@Nullable StageTracker> CURRENT = new ThreadLocal<>();

  private final CallEnvironment environment;
  private final String item;
  private final Runnable onStillPending;
  private final Set<StageFamily> unreleased = new LinkedHashSet<>();

  StageTracker(CallEnvironment environment, String item, Runnable onStillPending) {
    this.environment = environment;
    this.item = item;
    this.onStillPending = onStillPending;
  }

  /** Returns the item of the attempt that this thread runs, if its stages are tracked. */
  public static Optional<String> currentItem() {
    return Optional.ofNullable(CURRENT.get()).map(it -> it.item);
  }

  /** Makes a request of an extension, and returns the stage to give to the application. */
  public static <T> CompletionStage<T> track(Supplier<CompletionStage<T>> request) {
    return trackUntilReleased(release -> request.get());
  }

  /** Like {@link #track}, for a request that reports when the attempt need no longer await it. */
  public static <T> CompletionStage<T> trackUntilReleased(
      Function<Runnable, CompletionStage<T>> request) {
    StageTracker tracker = CURRENT.get();
    if (tracker == null) {
      return request.apply(() -> {});
    }

    CURRENT.remove(); // What the request itself does with stages is not the application's doing.
    try {
      var family = new StageFamily();
      var stage = TrackedStage.of(request.apply(family::release).toCompletableFuture(), family);
      tracker.add(family);
      return stage;
    } finally {
      CURRENT.set(tracker);
    }
  }

  /** Runs the attempt's code on this thread. It succeeds only once its dropped stages have. */
  <T extends @Nullable Object> CompletionStage<T> run(Callable<CompletionStage<T>> code) {
    CURRENT.set(this);
    CompletionStage<T> returned = Callbacks.stage(code);
    CURRENT.remove();
    return unreleased().isEmpty()
        ? returned
        : returned.toCompletableFuture().thenCompose(this::afterDroppedStages);
  }

  private <T extends @Nullable Object> CompletionStage<T> afterDroppedStages(T value) {
    List<StageFamily> dropped = unreleased();
    CompletableFuture<Boolean> inTime =
        CompletableFuture.allOf(
                dropped.stream().map(StageFamily::ended).toArray(CompletableFuture<?>[]::new))
            .handle((none, failure) -> true);
    var timer = environment.schedule(MAX_WAIT, () -> inTime.complete(false));
    return inTime.thenApply(
        haveEnded -> {
          timer.cancel();
          dropped.forEach(family -> family.failure().ifPresent(StageTracker::failAttempt));
          if (!haveEnded) {
            onStillPending.run();
          }
          return value;
        });
  }

  /** Not even a refusal is passed on: the code has continued, and may have had other effects. */
  private static void failAttempt(Throwable cause) {
    var failure =
        new OutcomeUnknownException(
            "The function dropped a stage, which failed. Await it with toCompletableFuture().get()");
    failure.initCause(cause);
    throw failure;
  }

  private synchronized void add(StageFamily family) {
    unreleased.add(family);
    family.released().thenRun(() -> remove(family));
  }

  private synchronized void remove(StageFamily family) {
    unreleased.remove(family);
  }

  private synchronized List<StageFamily> unreleased() {
    return List.copyOf(unreleased);
  }
}
