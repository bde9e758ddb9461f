package dev.troupe.clusterjournal.protocol;

import static java.util.concurrent.CompletableFuture.completedStage;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** Combines asynchronous requests. */
@API(status = API.Status.INTERNAL)
public final class Stages {

  private Stages() {}

  /** Runs the requests at the same time, and returns their replies in order once all have ended. */
  public static <T, R> CompletionStage<List<R>> all(
      Collection<T> items, Function<T, CompletionStage<R>> request) {
    var all = items.stream().map(request).map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
  }

  /** Runs the requests one after the other, up to the first failure. */
  public static <T> CompletionStage<Void> inTurn(
      List<T> items, Function<T, CompletionStage<?>> request) {
    CompletionStage<Void> done = completedStage(null);
    for (T item : items) {
      done = done.thenCompose(before -> request.apply(item).thenApply(reply -> null));
    }
    return done;
  }

  /** The same for the numbers from 0 to below this count. */
  public static CompletionStage<Void> inTurn(int count, IntFunction<CompletionStage<?>> request) {
    return inTurn(range(count), request::apply);
  }

  public static List<Integer> range(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  /** Returns the outcome of the work after a cleanup, which also follows a failure. */
  public static <R> CompletionStage<R> andFinally(
      CompletionStage<R> work, Supplier<CompletionStage<?>> cleanup) {
    return work.exceptionally(it -> null).thenCompose(it -> cleanup.get()).thenCompose(it -> work);
  }
}
