package dev.troupe.management;

import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.cqrs.ReadModel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apiguardian.api.API;

/**
 * Fails while a view that this node writes makes no progress. It is not registered by default,
 * because such a node can still serve all other requests.
 */
@API(status = API.Status.INTERNAL)
public record ViewHealthCheck(ActorSystem system) implements Supplier<CompletionStage<Boolean>> {
  @Override
  public CompletionStage<Boolean> get() {
    for (var view : Handles.<ReadModel>all(Adapter.toTyped(system), ReadModel.class).entrySet()) {
      if (view.getValue().isStalled()) {
        // The check needs no token, so it omits the reason, which may quote the application's data.
        return CompletableFuture.failedFuture(
            new UnavailableException(
                "The view '%s' makes no progress: see its status".formatted(view.getKey())));
      }
    }
    return CompletableFuture.completedFuture(true);
  }
}
