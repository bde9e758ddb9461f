package dev.troupe.core.runner;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member of a {@link StageFamily}. Each method through which code can see a failure takes this
 * stage, and those that it derives from, out of the family. So does {@link #toCompletableFuture},
 * by which other stages adopt this one.
 */
final class TrackedStage<T> extends CompletableFuture<T> {
  private final StageFamily family;

  /** An ordinary future for the request; null in a derived stage. */
  private final @Nullable CompletableFuture<T> request;

  private final @Nullable TrackedStage<?> parent;
  private volatile boolean isObserved;

  private TrackedStage(
      StageFamily family,
      @Nullable CompletableFuture<T> request,
      @Nullable TrackedStage<?> parent) {
    this.parent = parent;
    this.family = family;
    this.request = request;
  }

  /** Starts a family. The stage is completed through {@code scope}, so its callbacks run there. */
  static <T> CompletionStage<T> of(
      CompletableFuture<T> request, StageFamily family, Executor scope) {
    var scoped = new CompletableFuture<T>();
    var _ =
        request.whenComplete(
            (value, failure) -> scope.execute(() -> completing(scoped).accept(value, failure)));
    var _ = scoped.whenComplete(completing(request));
    var stage = new TrackedStage<>(family, scoped, null);
    stage.mirror(scoped);
    family.start(scoped);
    return stage;
  }

  /** Leaves only the stages derived from this one in the family. */
  void leaveFamily() {
    family.remove(request == null ? this : request);
  }

  /** Works in both directions, because completing the future of a request withdraws it. */
  @SuppressWarnings("FutureReturnValueIgnored") // Completing a future cannot fail.
  private void mirror(CompletableFuture<T> other) {
    other.whenComplete(completing(this));
    super.whenComplete(completing(other));
  }

  private static <T> BiConsumer<T, Throwable> completing(CompletableFuture<T> target) {
    return (value, failure) -> {
      if (failure == null) {
        target.complete(value);
      } else {
        target.completeExceptionally(failure);
      }
    };
  }

  private void observe() {
    for (TrackedStage<?> it = this; it != null; it = it.parent) {
      it.isObserved = true;
      it.leaveFamily();
    }
    family.releaseIfEmpty();
  }

  /** Returns whether it has only inherited a failure that the code sees in another branch. */
  boolean hasObservedFailure() {
    for (TrackedStage<?> it = this; it != null; it = it.parent) {
      if (it.isObserved && it.isCompletedExceptionally()) {
        return true;
      }
    }
    return false;
  }

  /** Observes this stage, and returns an ordinary stage with the same outcome. */
  private CompletionStage<T> untracked() {
    observe();
    return request == null ? copy() : request;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    if (isObserved || !family.isTracked()) {
      return new CompletableFuture<>();
    }
    var derived = new TrackedStage<U>(family, null, this);
    family.add(derived);
    return derived;
  }

  @Override
  public CompletableFuture<T> toCompletableFuture() {
    if (!isObserved && family.isTracked() && Callers.discardConversion()) {
      return copy(); // The code has forgotten its get(), so the copy stays in the family.
    }
    observe();
    return request == null ? this : request;
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    observe();
    return super.cancel(mayInterrupt);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    observe();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    observe();
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    observe();
    return super.join();
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> handler) {
    return untracked().whenComplete(handler).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> handler) {
    return untracked().whenCompleteAsync(handler).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(
      BiConsumer<? super T, ? super Throwable> handler, Executor executor) {
    return untracked().whenCompleteAsync(handler, executor).toCompletableFuture();
  }

  @Override
  public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> handler) {
    return untracked().<U>handle(handler).toCompletableFuture();
  }

  @Override
  public <U> CompletableFuture<U> handleAsync(
      BiFunction<? super T, Throwable, ? extends U> handler) {
    return untracked().<U>handleAsync(handler).toCompletableFuture();
  }

  @Override
  public <U> CompletableFuture<U> handleAsync(
      BiFunction<? super T, Throwable, ? extends U> handler, Executor executor) {
    return untracked().<U>handleAsync(handler, executor).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> handler) {
    return untracked().exceptionally(handler).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> exceptionallyAsync(Function<Throwable, ? extends T> handler) {
    return untracked().exceptionallyAsync(handler).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> exceptionallyAsync(
      Function<Throwable, ? extends T> handler, Executor executor) {
    return untracked().exceptionallyAsync(handler, executor).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> exceptionallyCompose(
      Function<Throwable, ? extends CompletionStage<T>> handler) {
    return untracked().exceptionallyCompose(handler).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> exceptionallyComposeAsync(
      Function<Throwable, ? extends CompletionStage<T>> handler) {
    return untracked().exceptionallyComposeAsync(handler).toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> exceptionallyComposeAsync(
      Function<Throwable, ? extends CompletionStage<T>> handler, Executor executor) {
    return untracked().exceptionallyComposeAsync(handler, executor).toCompletableFuture();
  }
}
