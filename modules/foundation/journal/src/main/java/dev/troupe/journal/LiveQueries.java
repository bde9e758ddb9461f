package dev.troupe.journal;

import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import scala.concurrent.Promise;

/**
 * The live queries that have caught up. Each is notified when there is more to read. A cancelled
 * query completes its own promise, and is removed later.
 */
final class LiveQueries {

  /** What a query waits for. */
  sealed interface Awaited {

    /** An event of this id with a higher sequence number. */
    record OfId(String persistenceId, long after) implements Awaited {}

    /** A selected event after this offset. */
    record OfAll(Selection selection, long after) implements Awaited {}

    /** An id in this slot. */
    record NewId(int number) implements Awaited {}
  }

  private record Waiting(Awaited awaited, Promise<Void> there) {}

  private static final int MIN_ADDED_BEFORE_SWEEP = 1000;

  private final SortedMap<String, List<Promise<Void>>> byId = new TreeMap<>();
  private final List<Waiting> others = new ArrayList<>();

  /** The queries added since cancelled ones were last removed. */
  private int added;

  private int left;

  void add(Awaited awaited, Promise<Void> there, JournalStore store) {
    if (isThere(awaited, store)) {
      there.trySuccess(null);
      return;
    }
    if (awaited instanceof Awaited.OfId(String id, long after)) {
      byId.computeIfAbsent(id, first -> new ArrayList<>()).add(there);
    } else {
      others.add(new Waiting(awaited, there));
    }
    if (++added > MIN_ADDED_BEFORE_SWEEP + left) {
      removeCancelled();
    }
  }

  int waiting() {
    return others.size() + byId.values().stream().mapToInt(List::size).sum();
  }

  private static boolean isThere(Awaited awaited, JournalStore store) {
    return switch (awaited) {
      case Awaited.OfId(String id, long after) -> store.highestSequenceNr(id) > after;
      case Awaited.OfAll(Selection selection, long after) -> hasEventAfter(after, selection, store);
      case Awaited.NewId(int number) -> number < store.idSlots();
    };
  }

  private static boolean hasEventAfter(long offset, Selection selection, JournalStore store) {
    try {
      var page = store.page(store.positionOf(offset), selection, 1);
      return !page.places().isEmpty() || page.seenTo() < page.newest();
    } catch (IllegalArgumentException unknownOffset) {
      return true; // the query's next read reports it
    }
  }

  /** Notifies the queries that the last commit concerns. */
  void tell(JournalStore store) {
    store.reportNewWrites(
        (id, tags) -> {
          var own = byId.remove(id);
          if (own != null) {
            own.forEach(there -> there.trySuccess(null));
          }
          others.removeIf(
              other ->
                  other.awaited() instanceof Awaited.OfAll(Selection selection, long after)
                      && selection.has(id, tags)
                      && tell(other));
        });
    others.removeIf(
        other ->
            other.awaited() instanceof Awaited.NewId
                && isThere(other.awaited(), store)
                && tell(other));
  }

  private static boolean tell(Waiting waiting) {
    waiting.there().trySuccess(null);
    return true;
  }

  private void removeCancelled() {
    added = 0;
    byId.values().forEach(all -> all.removeIf(Promise::isCompleted));
    byId.values().removeIf(List::isEmpty);
    others.removeIf(other -> other.there().isCompleted());
    left = waiting();
  }

  void fail(Throwable cause) {
    byId.values().forEach(all -> all.forEach(there -> there.tryFailure(cause)));
    others.forEach(other -> other.there().tryFailure(cause));
    byId.clear();
    others.clear();
  }
}
