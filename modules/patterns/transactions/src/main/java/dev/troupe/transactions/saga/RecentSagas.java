package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Summaries of the last finished sagas that are in rows, so that they can be listed. Their rows do
 * not expire. Mutable.
 */
final class RecentSagas {
  /** In the order in which the sagas finished. */
  private final SequencedMap<RequestKey, Saga.Summary> summaries = new LinkedHashMap<>();

  void add(Saga.Summary saga) {
    summaries.putLast(saga.id(), saga);
  }

  void remove(RequestKey id) {
    summaries.remove(id);
  }

  void keepLast(int count) {
    while (summaries.size() > count) {
      summaries.pollFirstEntry();
    }
  }

  long oldestMillis() {
    return summaries.isEmpty()
        ? Long.MAX_VALUE
        : summaries.firstEntry().getValue().since().toEpochMilli();
  }

  Collection<Saga.Summary> all() {
    return summaries.values();
  }

  /** Returns all that match, for {@link ListAggregator#merged} to sort and limit. */
  Saga.Page list(Saga.ListSagas query) {
    var counts = new TreeMap<SagaStatus, Long>();
    all().forEach(it -> counts.merge(it.status(), 1L, Long::sum));
    var found =
        all().stream()
            .filter(it -> query.status().orElse(it.status()) == it.status())
            .filter(
                it ->
                    query.after().isEmpty()
                        || SagaTable.BY_ID.compare(it.id(), query.after().get()) > 0);
    return new Saga.Page(found.toList(), false, counts);
  }
}
