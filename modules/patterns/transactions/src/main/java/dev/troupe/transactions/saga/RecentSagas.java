package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;

/** Summaries of the last finished sagas that are in rows, so that they can be listed. Mutable. */
final class RecentSagas {
  private record Entry(Saga.Summary saga, long epoch) {}

  /** In the order in which the sagas finished. */
  private final SequencedMap<RequestKey, Entry> summaries = new LinkedHashMap<>();

  void add(Saga.Summary saga, long epoch) {
    summaries.putLast(saga.id(), new Entry(saga, epoch));
  }

  void remove(RequestKey id) {
    summaries.remove(id);
  }

  void keepLast(int count) {
    while (summaries.size() > count) {
      summaries.pollFirstEntry();
    }
  }

  void expire(long epoch) {
    while (!summaries.isEmpty() && summaries.firstEntry().getValue().epoch() <= epoch) {
      summaries.pollFirstEntry();
    }
  }

  List<Saga.Summary> all() {
    return summaries.values().stream().map(Entry::saga).toList();
  }

  /** Returns the epoch of each saga's row. */
  List<Long> epochs() {
    return summaries.values().stream().map(Entry::epoch).toList();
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
