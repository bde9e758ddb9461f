package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.saga.Census;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks all shards of a definition for their unfinished sagas per version. */
final class Censuses {
  private Censuses() {}

  /** Completes empty while a node of an earlier release runs the definition. */
  static CompletionStage<Optional<List<Census.Version>>> take(Resender actor, Duration timeout) {
    return ask(actor, 0, timeout)
        .thenCompose(
            first -> {
              var all = CompletableFuture.completedStage(first.versions());
              for (int shard = 1; shard < first.shards(); shard++) {
                all =
                    all.thenCombine(
                        ask(actor, shard, timeout),
                        (sum, next) -> Census.sum(List.of(sum, next.versions())));
              }
              return all.thenApply(it -> Optional.of(it).filter(any -> first.shards() > 0));
            });
  }

  private static CompletionStage<Census> ask(Resender actor, int shard, Duration timeout) {
    return actor.ask(
        it -> new Census.Request(shard, it),
        timeout,
        () -> new UnavailableException("A shard of %s did not reply".formatted(actor.target())));
  }
}
