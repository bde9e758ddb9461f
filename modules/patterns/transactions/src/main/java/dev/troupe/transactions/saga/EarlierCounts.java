package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * Counts the stored sagas by version, once, after a snapshot of version 0.4, which has no counts.
 */
final class EarlierCounts {
  private EarlierCounts() {}

  /** Reads the next batch, and continues after a pause. */
  static Effect<Wire, SagaState> countNext(
      SagaState state, StoredSagas stored, Continuation<SagaState> next) {
    String after = state.table().versions().countedUpTo().orElseThrow();
    return stored.read(
        state,
        after,
        StoredSagas.BATCH_SIZE,
        (later, sagas) -> {
          later.table().versions().count(sagas);
          stored.timers().start("earlier-counts", next, StoredSagas.BATCH_INTERVAL);
          return stored.effects().none();
        });
  }
}
