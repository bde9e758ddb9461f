package dev.troupe.journal.store;

import dev.troupe.log.segment.Segment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Locates every live record, by id and in global order. */
final class Index {

  /** Limits the writes examined for one page, so that a query does not delay writers. */
  private static final int MAX_SCANNED = 50_000;

  /** Fills the slot of an erased id, so that the other ids keep their numbers. Always empty. */
  private final IdIndex erased = new IdIndex("", -1);

  private final Map<String, IdIndex> ids = new LinkedHashMap<>();
  private final List<IdIndex> numbered = new ArrayList<>();
  private final EpochIndex epochs = new EpochIndex();

  /** The addresses of the erasure records that are still in the log. */
  private final NavigableSet<Long> erasures = new TreeSet<>();

  private long garbageBytes;
  private Order order = new Order();
  private boolean latestOnly;

  /** Deleted writes after this address are kept for consumers. */
  private long mark = Long.MAX_VALUE;

  /** The position up to which {@link #reportNewWrites} has reported writes. */
  private long reportedTo;

  /**
   * Adds a record, wherever in the log it was found.
   *
   * @param tags the tags of a write's events
   */
  void add(JournalRecord.Head head, long offset, int length, List<String> tags) {
    switch (head) {
      case JournalRecord.Head.OfWrite(String name, long first, int count, long position) -> {
        IdIndex id = of(name);
        if (id.write(first, count, offset, length, mark)) {
          boolean isHere = position == JournalRecord.Head.OfWrite.HERE;
          order.add(new Order.Entry(isHere ? offset : position, id.number(), first, tags));
          if (latestOnly) {
            garbageBytes += id.keepLatest(mark);
          }
        }
      }
      case JournalRecord.Deletion(String name, long to, long highest) ->
          garbageBytes += of(name).delete(to, highest, offset, length, mark);
      case JournalRecord.Erasure(String name) -> erase(name, offset);
      case JournalRecord.Epoch epoch -> {
        epochs.add(epoch, offset);
        if (epoch.holdsStates() && !latestOnly) {
          keepLatestOnly();
        }
      }
    }
  }

  private void erase(String name, long address) {
    erasures.add(address);
    IdIndex id = ids.remove(name);
    if (id != null) {
      id.forEachLive(record -> garbageBytes += record.length());
      numbered.set(id.number(), erased);
    }
  }

  boolean hasErasureIn(Segment segment) {
    return !erasures.subSet(segment.base(), segment.end()).isEmpty();
  }

  /** Drops the erasure records below the first address of the log. */
  void dropErasuresBefore(long address) {
    erasures.headSet(address).clear();
  }

  /** Returns the size of all records that were dropped since this index was loaded. */
  long garbageBytes() {
    return garbageBytes;
  }

  Offsets offsets() {
    return epochs.offsets();
  }

  boolean isLatestOnly() {
    return latestOnly;
  }

  /** Returns a position that no stored event follows. */
  long lastEventPosition() {
    Order.Cursor last = order.from(order.newest());
    if (!last.next()) {
      return 0;
    }
    Order.Entry entry = last.entry();
    int count = numbered.get(entry.id()).find(entry.first()).map(IdIndex.Found::count).orElse(1);
    return entry.position() + count - 1;
  }

  /** See {@link IdIndex#dropDeletedAt}. */
  int dropDeletedAt(LongPredicate address) {
    return numbered.stream().mapToInt(id -> id.dropDeletedAt(address)).sum();
  }

  /** From now on, a write replaces the earlier ones of its id. */
  void keepLatestOnly() {
    latestOnly = true;
    numbered.forEach(id -> id.keepLatest(mark));
  }

  /** The highest sequence number that was ever written, 0 for an unknown id. */
  long highest(String persistenceId) {
    IdIndex id = ids.get(persistenceId);
    return id == null ? 0 : id.highest();
  }

  /** The sequence number up to which all events are deleted, 0 for none. */
  long deletedTo(String persistenceId) {
    IdIndex id = ids.get(persistenceId);
    return id == null ? 0 : id.deletedTo();
  }

  /** From now on, deleted writes after this address are kept. */
  void keepAfter(long place) {
    mark = place;
  }

  /** Drops the deleted writes that no consumer needs. */
  void dropDead() {
    numbered.forEach(id -> garbageBytes += id.dropDead(mark));
  }

  /** The addresses of at most {@code limit} records that hold these events, in order. */
  long[] addresses(String persistenceId, long from, long to, int limit) {
    IdIndex id = ids.get(persistenceId);
    return id == null ? new long[0] : id.addresses(Math.max(from, id.deletedTo() + 1), to, limit);
  }

  /** Returns the ids in a range of slots, skipping erased ones. */
  List<String> ids(int from, int max) {
    int begin = Math.min(from, numbered.size());
    int end = (int) Math.min(numbered.size(), (long) begin + max);
    return numbered.subList(begin, end).stream()
        .filter(id -> id != erased)
        .map(IdIndex::name)
        .toList();
  }

  int idSlots() {
    return numbered.size();
  }

  /**
   * Returns the next selected writes.
   *
   * @param after the position of the last event seen
   * @param newest a position that no event follows
   */
  Page page(long after, Selection selection, int max, long newest) {
    var places = new ArrayList<Page.Place>();
    Order.Cursor next = order.from(after);
    boolean isMore = next.next();
    for (int i = 0; isMore && i < MAX_SCANNED && places.size() < max; i++) {
      Order.Entry entry = next.entry();
      IdIndex id = numbered.get(entry.id());
      if (selection.has(id.name(), entry.tags())) {
        id.find(entry.first())
            .filter(found -> entry.position() + found.count() - 1 > after)
            .map(found -> place(entry, found, id.deletedTo()))
            .ifPresent(places::add);
      }
      isMore = next.next();
    }
    long seenTo = isMore ? next.entry().position() - 1 : newest;
    return new Page(places, seenTo, newest);
  }

  /** All events of a write that is kept for a consumer are visible. */
  private Page.Place place(Order.Entry entry, IdIndex.Found found, long deletedTo) {
    boolean isKept = found.offset() + found.count() - 1 > mark;
    return new Page.Place(entry.position(), isKept ? 0 : deletedTo, found.offset());
  }

  /** Reports the id and tags of each write since the last call. */
  void reportNewWrites(BiConsumer<String, List<String>> listener) {
    for (var next = order.from(reportedTo); next.next(); ) {
      Order.Entry entry = next.entry();
      if (entry.position() > reportedTo) {
        listener.accept(numbered.get(entry.id()).name(), entry.tags());
      }
    }
    reportedTo = order.newest();
  }

  /** Removes dropped writes from the global order. */
  void tidy() {
    order.tidy(entry -> numbered.get(entry.id()).reachesBackTo(entry.first()));
    reportedTo = order.newest();
  }

  void forEachLive(Consumer<LiveRecord> visitor) {
    epochs.forEachLive(visitor);
    ids.values().forEach(id -> id.forEachLive(visitor));
  }

  /** Returns whether {@link #encode} appends the section with epochs and erasures. */
  boolean hasTrailer() {
    return !epochs.isEmpty() || !erasures.isEmpty();
  }

  /** Encodes the index in parts, since it can be large. Call {@link #tidy} first. */
  List<ByteBuffer> encode() {
    var parts = new ArrayList<ByteBuffer>();
    ByteSink sink = new ByteSink(parts::add).putVarLong(ids.size());
    ids.forEach((name, id) -> id.encode(sink.putText(name)));
    int[] withoutErased = new int[numbered.size()];
    int next = 0;
    for (IdIndex id : ids.values()) {
      withoutErased[id.number()] = next++;
    }
    order.encode(sink, number -> withoutErased[number]);
    if (hasTrailer()) {
      epochs.encode(sink);
      sink.putVarLong(erasures.size());
      erasures.forEach(sink::putVarLong);
    }
    parts.add(sink.bytes());
    return parts;
  }

  static Index decode(ByteBuffer source) {
    Index index = new Index();
    long size = ByteSink.varLong(source);
    for (int i = 0; i < size; i++) {
      index.put(IdIndex.decode(ByteSink.text(source), i, source));
    }
    index.order = Order.decode(source);
    index.reportedTo = index.order.newest();
    if (source.hasRemaining()) {
      index.epochs.decode(source);
      for (long left = ByteSink.varLong(source); left > 0; left--) {
        index.erasures.add(ByteSink.varLong(source));
      }
    }
    if (index.offsets().epochs().stream().anyMatch(JournalRecord.Epoch::holdsStates)) {
      index.keepLatestOnly();
    }
    return index;
  }

  private IdIndex of(String persistenceId) {
    IdIndex id = ids.get(persistenceId);
    return id == null ? put(new IdIndex(persistenceId, numbered.size())) : id;
  }

  private IdIndex put(IdIndex id) {
    ids.put(id.name(), id);
    numbered.add(id);
    return id;
  }
}
