package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows of {@link Attempts}, by saga. A row's timer starts and ends with its phase. Not
 * persisted.
 */
final class AttemptRows {
  private final Timers timers;
  private final Map<RequestKey, List<Attempt>> bySaga = new LinkedHashMap<>();

  AttemptRows(Timers timers) {
    this.timers = timers;
  }

  Stream<Attempt> all() {
    return bySaga.values().stream().flatMap(List::stream);
  }

  List<Attempt> of(RequestKey saga) {
    return bySaga.getOrDefault(saga, List.of());
  }

  Optional<Attempt> find(RequestKey saga, RequestKey request) {
    for (Attempt row : of(saga)) {
      if (row.request().equals(request)) {
        return Optional.of(row);
      }
    }
    return Optional.empty();
  }

  void put(RequestKey saga, Attempt row, Duration timer, Output out) {
    put(saga, row, out);
    timers.start(row.phase().timer().orElseThrow(), row.request(), timer, out);
  }

  void put(RequestKey saga, Attempt row, Output out) {
    List<Attempt> rows = without(saga, row.request(), out);
    rows.add(row);
    rows.sort(Comparator.comparingLong(it -> it.request().sequence()));
    bySaga.put(saga, List.copyOf(rows));
  }

  void remove(RequestKey saga, RequestKey request, Output out) {
    List<Attempt> rows = without(saga, request, out);
    bySaga.compute(saga, (id, before) -> rows.isEmpty() ? null : List.copyOf(rows));
  }

  private List<Attempt> without(RequestKey saga, RequestKey request, Output out) {
    var rows = new ArrayList<>(of(saga));
    find(saga, request)
        .ifPresent(
            row -> {
              rows.remove(row);
              row.phase().timer().ifPresent(it -> timers.cancel(it, request, out));
            });
    return rows;
  }
}
