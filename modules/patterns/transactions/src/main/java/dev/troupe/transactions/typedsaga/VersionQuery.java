package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.saga.ShardVersions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks all shards of a definition for their unfinished sagas per version. */
final class VersionQuery {
  private VersionQuery() {}

  /** Completes empty while a node of an earlier release runs the definition. */
  static CompletionStage<Optional<List<ShardVersions.Version>>> ask(
      Resender actor, Duration timeout) {
    return askShard(actor, 0, timeout)
        .thenCompose(
            first -> {
              var all = CompletableFuture.completedStage(first.versions());
              for (int shard = 1; shard < first.shards(); shard++) {
                all =
                    all.thenCombine(
                        askShard(actor, shard, timeout),
                        (sum, next) -> ShardVersions.sum(List.of(sum, next.versions())));
              }
              return all.thenApply(it -> Optional.of(it).filter(any -> first.shards() > 0));
            });
  }

  private static CompletionStage<ShardVersions> askShard(
      Resender actor, int shard, Duration timeout) {
    return actor.ask(
        it -> new ShardVersions.Request(shard, it),
        timeout,
        () -> new UnavailableException("A shard of %s did not reply".formatted(actor.target())));
  }
}
