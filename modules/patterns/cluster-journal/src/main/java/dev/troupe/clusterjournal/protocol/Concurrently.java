package dev.troupe.clusterjournal.protocol;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apiguardian.api.API;

/** Runs requests at the same time. */
@API(status = API.Status.INTERNAL)
public final class Concurrently {

  private Concurrently() {}

  /** Returns the replies in the order of the items, once every request has ended. */
  public static <T, R> CompletionStage<List<R>> map(
      List<T> items, Function<T, CompletionStage<R>> request) {
    var all = items.stream().map(request).map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
  }
}
