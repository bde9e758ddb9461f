package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;

/**
 * Reads the waiting sagas of a shard that are not in its heap.
 *
 * @param timers runs a continuation as a command of the shard
 */
record StoredSagas(
    ItemStore<SagaState> store,
    WaitingSagas waiting,
    EffectFactories<Wire, SagaState> effects,
    Timers timers) {

  static final int BATCH_SIZE = 100;

  /** Between the batches of a scan in the background. */
  static final Duration BATCH_INTERVAL = Duration.ofMillis(5);

  interface Timers {
    void start(Object key, Continuation<SagaState> next, Duration delay);
  }

  /** Continues with the result of a read. The state may have changed meanwhile. */
  interface Next {
    Effect<Wire, SagaState> apply(SagaState state, List<Progress> sagas);
  }

  /** Reads the first sagas above a key, in order. */
  Effect<Wire, SagaState> read(SagaState state, String after, int limit, Next next) {
    return store.list(
        state,
        after,
        limit,
        later -> read(later, after, limit, next),
        (later, found) -> {
          var first = found.stream().sorted(Comparator.comparing(Item::key)).limit(limit);
          return next.apply(later, waiting.decode(later, first.toList()));
        });
  }
}
