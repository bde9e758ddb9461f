package dev.troupe.core.runner;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.OutcomeUnknownException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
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

  private static final ThreadLocal<@Nullable StageTracker> CURRENT = new ThreadLocal<>();

  private final String item;
  private final OwnKey key;

  /** Whether the failure of a skipped stage fails the attempt too. */
  private final boolean isStrict;

  private final Consumer<Throwable> onSkippedFailure;

  private final Set<StageFamily> unreleased = new LinkedHashSet<>();

  private long requests;
  private volatile boolean hasReturned;
  private volatile boolean hasEnded;
  private volatile boolean hasFailed;
  private volatile boolean hasRepeatedRequest;

  StageTracker(Attempt attempt, boolean isStrict, Consumer<Throwable> onSkippedFailure) {
    this.item = attempt.item();
    this.key = new OwnKey(attempt.idempotencyKey());
    this.isStrict = isStrict;
    this.onSkippedFailure = onSkippedFailure;
  }

  /** Returns the tracker of the attempt that this thread runs. */
  public static Optional<StageTracker> current() {
    return Optional.ofNullable(CURRENT.get()).filter(it -> !it.hasEnded);
  }

  /** Returns whether the attempt has ended with a failure that is no rejection. */
  public boolean hasFailed() {
    return hasFailed;
  }

  /** Notes that the attempt sends a request again, although the earlier one may have arrived. */
  public void noteRepeatedRequest() {
    hasRepeatedRequest = true;
  }

  boolean hasRepeatedRequest() {
    return hasRepeatedRequest;
  }

  /** Returns the item of the attempt that this thread runs, if its stages are tracked. */
  public static Optional<String> currentItem() {
    return current().map(it -> it.item);
  }

  OwnKey key() {
    return key;
  }

  static Optional<OwnKey> currentKey() {
    return current().map(it -> it.key);
  }

  /** Makes a function part of this thread's attempt, on whichever thread it is called. */
  public static <A, R> Function<A, R> inCurrentAttempt(Function<A, R> function) {
    StageTracker tracker = CURRENT.get();
    return argument -> within(tracker, () -> function.apply(argument));
  }

  /** Like {@link #inCurrentAttempt}, but leaves the code as it is if there is no attempt. */
  public static <R> Supplier<R> keepingAttempt(Supplier<R> code) {
    return current().<Supplier<R>>map(it -> () -> within(it, code)).orElse(code);
  }

  /** Marks a read, which has no effect to lose. Stages derived from it are still awaited. */
  public static <T> CompletionStage<T> droppable(CompletionStage<T> read) {
    if (read instanceof TrackedStage<T> tracked) {
      tracked.leaveFamily();
    }
    return read;
  }

  /** Makes a request of an extension, and returns the stage to give to the application. */
  public static <T> CompletionStage<T> track(Supplier<CompletionStage<T>> request) {
    return trackUntilReleased(release -> request.get());
  }

  /** Like {@link #track}, for a request that reports when the attempt need no longer await it. */
  public static <T> CompletionStage<T> trackUntilReleased(
      Function<Runnable, CompletionStage<T>> request) {
    StageTracker tracker = current().orElse(null);
    if (tracker == null) {
      return request.apply(() -> {});
    }

    var family = new StageFamily();
    // What the request itself does with stages is not the application's doing.
    var reply = within(null, () -> request.apply(family::release).toCompletableFuture());
    var stage = TrackedStage.of(reply, family, tracker::runCallbacks);
    tracker.add(family);
    return stage;
  }

  private static <R> R within(@Nullable StageTracker tracker, Supplier<R> code) {
    StageTracker previous = CURRENT.get();
    CURRENT.set(tracker);
    try {
      return code.get();
    } finally {
      CURRENT.set(previous);
    }
  }

  private void runCallbacks(Runnable callbacks) {
    within(
        this,
        () -> {
          callbacks.run();
          return true;
        });
  }

  /** Runs the attempt's code on this thread. It succeeds only once its dropped stages have. */
  <T extends @Nullable Object> CompletionStage<T> run(Callable<CompletionStage<T>> code) {
    CompletionStage<T> returned = within(this, () -> Callbacks.stage(code));
    returned.whenComplete(
        (value, failure) -> hasFailed = failure != null && !FailureKind.of(failure).isRejection());
    return requests() > 0
        ? returned
            .toCompletableFuture()
            .thenCompose(this::afterDroppedStages)
            .whenComplete((value, failure) -> hasEnded = true)
        : returned;
  }

  private <T extends @Nullable Object> CompletionStage<T> afterDroppedStages(T value) {
    if (unreleased().isEmpty()) {
      return CompletableFuture.completedStage(value);
    }

    hasReturned = true;
    return droppedStagesEnded()
        .thenApply(
            ended -> {
              var failures = unreleased().stream().flatMap(it -> it.failures().stream()).toList();
              failures.stream()
                  .filter(it -> isStrict || it.callers().dropStage())
                  .forEach(it -> failAttempt(it.cause()));
              failures.stream().findFirst().ifPresent(it -> onSkippedFailure.accept(it.cause()));
              return value;
            });
  }

  /** Returns whether the code has succeeded, so that the attempt only awaits dropped stages. */
  boolean hasReturned() {
    return hasReturned;
  }

  /** Also awaits the requests that callbacks make meanwhile. */
  private CompletableFuture<Boolean> droppedStagesEnded() {
    long before = requests();
    var ends = unreleased().stream().map(StageFamily::ended).toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(ends)
        .handle((none, failure) -> requests() == before)
        .thenCompose(
            isLast -> isLast ? CompletableFuture.completedFuture(true) : droppedStagesEnded());
  }

  /** Not even a refusal is passed on: the code has continued, and may have had other effects. */
  private static void failAttempt(Throwable cause) {
    var failure =
        new OutcomeUnknownException(
            "The function dropped a stage, which failed. Await it with toCompletableFuture().get(), or make it optional with whenComplete. Await several stages with CompletableFuture.allOf(a.toCompletableFuture(), b.toCompletableFuture())");
    failure.initCause(cause);
    throw failure;
  }

  private synchronized void add(StageFamily family) {
    requests++;
    unreleased.add(family);
    var _ = family.released().thenRun(() -> remove(family));
  }

  private synchronized void remove(StageFamily family) {
    unreleased.remove(family);
  }

  private synchronized long requests() {
    return requests;
  }

  /** A family's release may not have been reported yet. */
  private synchronized List<StageFamily> unreleased() {
    return unreleased.stream().filter(StageFamily::isTracked).toList();
  }
}
