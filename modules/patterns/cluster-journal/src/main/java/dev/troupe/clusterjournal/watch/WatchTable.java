package dev.troupe.clusterjournal.watch;

import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.state.WriteListener;
import dev.troupe.journal.query.JournalStreams;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The watches of one replica, each of which fires once. They are indexed by id, tag and entity
 * type, so a write costs a few lookups however many watches wait for other writes. Thread-safe.
 */
final class WatchTable implements WriteListener {

  /** Readers beyond this number poll. */
  static final int MAX_WATCHES = 100_000;

  private enum Index {
    ID,
    TAG,
    TYPE,
    ALL
  }

  private record Key(Kind kind, Index index, String name) {}

  private record Entry(Key key, Query query, long addedAt, Runnable wake) {}

  /** By number, oldest first. */
  private final SequencedMap<Long, Entry> entries = new LinkedHashMap<>();

  private final Map<Key, Set<Long>> byKey = new LinkedHashMap<>();
  private long lastNumber;

  /**
   * Adds a watch, unless the table is full.
   *
   * @param query a {@link ReadOrder} or a {@link ReadEvents}
   * @return its number, for {@link #fire}
   */
  synchronized long add(Query query, long now, Runnable wake) {
    lastNumber++;
    if (entries.size() < MAX_WATCHES) {
      Key key = key(query);
      entries.put(lastNumber, new Entry(key, query, now, wake));
      byKey.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(lastNumber);
    }
    return lastNumber;
  }

  private static Key key(Query query) {
    if (query instanceof ReadOrder(var kind, long after, var wanted)) {
      return wanted
          .tag()
          .map(tag -> new Key(kind, Index.TAG, tag))
          .or(() -> wanted.type().map(type -> new Key(kind, Index.TYPE, type)))
          .orElse(new Key(kind, Index.ALL, ""));
    }
    return new Key(Kind.EVENTS, Index.ID, ((ReadEvents) query).id());
  }

  @Override
  public synchronized void written(
      Kind kind, long position, String id, long number, List<String> tags) {
    if (entries.isEmpty()) {
      return;
    }
    var write = new Write(position, id, number, tags);
    fireMatches(new Key(kind, Index.ID, id), write);
    fireMatches(new Key(kind, Index.TYPE, JournalStreams.entityType(id)), write);
    fireMatches(new Key(kind, Index.ALL, ""), write);
    tags.forEach(tag -> fireMatches(new Key(kind, Index.TAG, tag), write));
  }

  private record Write(long position, String id, long number, List<String> tags) {

    /** A follower may apply a write that the reader has already seen. */
    boolean isResultOf(Query query) {
      return query instanceof ReadOrder it
          ? position > it.after() && it.wanted().has(id, tags)
          : number >= ((ReadEvents) query).from();
    }
  }

  private void fireMatches(Key key, Write write) {
    Set<Long> numbers = byKey.get(key);
    if (numbers != null) {
      numbers.stream()
          .filter(number -> write.isResultOf(entries.get(number).query()))
          .toList()
          .forEach(this::fire);
    }
  }

  /** Wakes a watch's reader, unless the watch has fired or expired. */
  synchronized void fire(long number) {
    if (entries.containsKey(number)) {
      remove(number).wake().run();
    }
  }

  /** Drops the watches that were added before this time. */
  synchronized void expire(long before) {
    while (!entries.isEmpty() && entries.firstEntry().getValue().addedAt() < before) {
      remove(entries.firstEntry().getKey());
    }
  }

  private Entry remove(long number) {
    Entry entry = entries.remove(number);
    Set<Long> numbers = byKey.get(entry.key());
    numbers.remove(number);
    if (numbers.isEmpty()) {
      byKey.remove(entry.key());
    }
    return entry;
  }
}
