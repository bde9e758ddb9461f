package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * Finds the stored sagas whose version this build cannot run. They may be too many for the heap, or
 * a few among millions. So one scan in the background notes the ranges of keys that have any, and a
 * list reads only those. Mutable.
 */
final class StrandedSagas {
  private final StoredSagas stored;

  /** By the last key of each range, the key before its first. At most one for each batch. */
  private final NavigableMap<String, String> ranges = new TreeMap<>();

  private long expected;
  private boolean isScanning;

  StrandedSagas(StoredSagas stored) {
    this.stored = stored;
  }

  /** Takes their number, and scans if it has grown. */
  void expect(long count) {
    if (isScanning) {
      return;
    }
    if (count > expected) {
      isScanning = true;
      ranges.clear();
      scanAfter("");
    }
    expected = count;
  }

  private void scanAfter(String key) {
    Continuation<SagaState> read =
        state ->
            stored.read(state, key, StoredSagas.BATCH_SIZE, (later, it) -> note(later, key, it));
    stored.timers().start("stranded", read, StoredSagas.BATCH_INTERVAL);
  }

  private Effect<Wire, SagaState> note(SagaState state, String after, List<Progress> batch) {
    var stranded = strandedOf(state, batch);
    if (!stranded.isEmpty()) {
      ranges.put(lastKey(stranded), after);
    }
    isScanning = !batch.isEmpty();
    if (isScanning) {
      scanAfter(lastKey(batch));
    }
    return stored.effects().none();
  }

  /** Reads the first ones above a key, as far as the scan has come. It may exceed the limit. */
  Effect<Wire, SagaState> read(SagaState state, String after, int limit, StoredSagas.Next next) {
    return collect(state, after, limit, new ArrayList<>(), next);
  }

  private Effect<Wire, SagaState> collect(
      SagaState state, String after, int limit, List<Progress> found, StoredSagas.Next next) {
    found.removeIf(it -> state.table().find(it.id()).isPresent()); // activated between two reads
    var range = ranges.higherEntry(after);
    if (range == null || found.size() >= limit) {
      return next.apply(state, found);
    }
    String from = Collections.max(List.of(after, range.getValue()));
    return stored.read(
        state,
        from,
        StoredSagas.BATCH_SIZE,
        (later, batch) -> {
          var stranded = strandedOf(later, batch);
          String end = batch.isEmpty() ? range.getKey() : lastKey(batch);
          if (stranded.isEmpty() && from.equals(range.getValue())) {
            skip(range.getKey(), end);
          }
          found.addAll(stranded);
          return collect(later, end, limit, found, next);
        });
  }

  /** Shortens a range whose first sagas are no longer stored. */
  private void skip(String range, String upTo) {
    ranges.computeIfPresent(range, (last, before) -> upTo.compareTo(last) < 0 ? upTo : null);
  }

  private static List<Progress> strandedOf(SagaState state, List<Progress> sagas) {
    return sagas.stream().filter(state::awaitsDefinition).toList();
  }

  private static String lastKey(List<Progress> sagas) {
    return sagas.getLast().id().client();
  }
}
