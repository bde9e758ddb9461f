package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.SagaSnapshot.Outcome;
import java.time.Duration;
import java.util.function.BiConsumer;

/** Reads the finished sagas of which an earlier release has kept only the key, as a session. */
final class EarlierOutcomes {
  private EarlierOutcomes() {}

  /** Passes on each key that has no outcome, with the latest time at which it can have finished. */
  static void read(SagaSnapshot snapshot, Duration window, BiConsumer<RequestKey, Outcome> to) {
    long newest =
        snapshot.sagas().stream().mapToLong(it -> it.since().toEpochMilli()).max().orElse(0);
    var expired =
        new Outcome(
            0, null, "", 0, newest - window.toMillis() - 1, null, EarlierDataDigest.NONE, null);
    var recent = new Outcome(0, null, "", newest, newest, null, EarlierDataDigest.NONE, null);
    snapshot.startFloors().stream()
        .skip(snapshot.outcomes().size())
        .forEach(it -> to.accept(it, expired));
    snapshot.starts().forEach(it -> to.accept(it.key(), recent));
  }
}
