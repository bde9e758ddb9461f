package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.DefinitionCatalog.Consult;
import dev.troupe.transactions.saga.DefinitionCatalog.Found;
import dev.troupe.transactions.saga.Outline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds the steps of a version in the journal, for a node that lacks its code. The request makes
 * the catalog record a version that was only offered, so only a start may send it. Thread-safe.
 */
final class RecordedVersion implements SagaStarts.Version {
  private final Placement placement;
  private final String name;
  private final int version;
  private CompletableFuture<Found> attempt;

  RecordedVersion(Placement placement, String name, int version) {
    this.placement = placement;
    this.name = name;
    this.version = version;
  }

  @Override
  public synchronized CompletionStage<Optional<Outline>> outline() {
    if (attempt == null
        || attempt.isCompletedExceptionally()
        || (attempt.isDone() && attempt.resultNow().version(version).isEmpty())) {
      attempt = Resender.call(placement, "saga-" + name, this::consult).toCompletableFuture();
    }
    return attempt
        .handle((found, noReply) -> Optional.ofNullable(found))
        .thenApply(found -> found.map(it -> it.version(version).orElseThrow(this::notRecorded)));
  }

  private CompletionStage<Found> consult(Resender actor) {
    return actor.<Found>ask(
        it -> new Consult(List.of(version), Optional.empty(), it),
        Resender.TIMEOUT,
        () -> SagaStarts.noCatalog(name));
  }

  private UnavailableException notRecorded() {
    return new UnavailableException(
        "No saga '%s' was started: first deploy a node that starts its version %d"
            .formatted(name, version));
  }
}
