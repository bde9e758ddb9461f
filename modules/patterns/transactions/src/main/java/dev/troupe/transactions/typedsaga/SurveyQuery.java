package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.saga.ShardVersions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks all shards of a definition for their surveys, and adds them up. */
record SurveyQuery(Resender actor, ShardSurvey.Query query, Duration timeout) {

  static CompletionStage<List<ShardSurvey.Version>> versions(Resender actor, Duration timeout) {
    return new SurveyQuery(actor, ShardSurvey.Query.ONLY_COUNTS, timeout)
        .ask()
        .thenApply(ShardSurvey::versions);
  }

  CompletionStage<ShardSurvey> ask() {
    return askShard(0).thenCompose(this::addOthers);
  }

  private CompletionStage<ShardSurvey> addOthers(ShardSurvey first) {
    var all = CompletableFuture.completedStage(first);
    for (int shard = 1; shard < first.shards(); shard++) {
      all = all.thenCombine(askShard(shard), (sum, it) -> sum.plus(it, query.limit()));
    }
    return all;
  }

  private CompletionStage<ShardSurvey> askShard(int shard) {
    return actor
        .<ShardSurvey>ask(it -> new ShardSurvey.Request(shard, query, it), timeout, this::noReply)
        .thenCompose(it -> withVersions(shard, it));
  }

  /** A shard of version 0.5 reports them separately. */
  private CompletionStage<ShardSurvey> withVersions(int shard, ShardSurvey survey) {
    return survey.outlook().isPresent()
        ? CompletableFuture.completedStage(survey)
        : actor
            .<ShardVersions>ask(it -> new ShardVersions.Request(shard, it), timeout, this::noReply)
            .thenApply(it -> it.addTo(survey));
  }

  private UnavailableException noReply() {
    return new UnavailableException("A shard of %s did not reply".formatted(actor.target()));
  }
}
