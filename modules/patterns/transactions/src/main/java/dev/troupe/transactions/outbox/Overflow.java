package dev.troupe.transactions.outbox;

import dev.troupe.core.runner.Call;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.outbox.Backlog.Position;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The messages of stuck keys that do not fit into memory. They stay in the journal, and the offset
 * stays before them. Once their key flows again, a second stream reads them, beside the main one.
 */
final class Overflow {

  /** The part of the journal that holds the overflow of one key. */
  private static final class Range {
    Cursor after;
    Cursor last;
    Instant since;
    int messages;
  }

  private final JournalReader reader;
  private final SortedMap<String, Range> byKey = new TreeMap<>();
  private final SortedSet<String> reading = new TreeSet<>();
  private Optional<String> problem = Optional.empty();

  Overflow(JournalReader reader) {
    this.reader = reader;
  }

  /** Leaves an item in the journal. It must directly precede or follow its key's overflow. */
  void add(Item item) {
    item.mapping.ifPresent(Call::withdraw);
    Cursor cursor = item.position.orElseThrow().cursor();
    Range range = byKey.computeIfAbsent(item.message.key(), key -> new Range());
    if (range.after == null || Cursor.compare(cursor, range.after) <= 0) {
      range.after = cursor.beforeLast();
      range.since = item.message.at();
    }
    if (range.last == null || Cursor.compare(cursor, range.last) > 0) {
      range.last = cursor;
    }
    range.messages++;
  }

  /** Stops reading for a key that is stuck again. */
  void pause(String key) {
    reading.remove(key);
  }

  /** Starts reading for the keys that flow again. */
  void resume(Predicate<String> isFlowing, String settledTo) {
    if (reading.addAll(byKey.keySet().stream().filter(isFlowing).toList())) {
      reader.start(earliest(reading).orElseThrow(), settledTo);
    }
  }

  /** Processes a signal of the second stream, and adds the items that it finds to the backlog. */
  void handle(JournalReader.Signal signal, MessageMapper mapper, Consumer<Item> backlog) {
    boolean isRunning =
        reader.handle(
            signal,
            (keyed, cursor) -> {
              String key = keyed.key();
              Range range = byKey.get(key);
              if (reading.contains(key)
                  && Cursor.compare(range.after, cursor) < 0
                  && Cursor.compare(cursor, range.last) <= 0) {
                mapper
                    .item(keyed.event(), key, Position.of(cursor))
                    .ifPresent(
                        item -> {
                          range.messages--;
                          range.since = item.message.at();
                          backlog.accept(item);
                        });
              }
            });
    problem = reader.problem();
    for (String key : List.copyOf(reading)) {
      Range range = byKey.get(key);
      if (Cursor.compare(range.last, reader.cursor()) <= 0) {
        byKey.remove(key);
        reading.remove(key);
      } else if (Cursor.compare(range.after, reader.cursor()) < 0) {
        range.after = reader.cursor();
      }
    }
    if (!isRunning || reading.isEmpty()) {
      reading.clear();
      reader.stop();
    }
  }

  /** Returns why the second stream has stopped, until it reads events again. */
  Optional<String> problem() {
    return problem.filter(any -> !byKey.isEmpty());
  }

  void requestMore() {
    reader.requestMore();
  }

  void clear() {
    byKey.clear();
    reading.clear();
    reader.stop();
  }

  /** Returns the position that the offset must not pass. */
  Optional<Position> oldest() {
    return earliest(byKey.keySet()).map(Position::of);
  }

  private Optional<Cursor> earliest(Set<String> keys) {
    return keys.stream().map(key -> byKey.get(key).after).min(Cursor::compare);
  }

  Set<String> keys() {
    return byKey.keySet();
  }

  int size(String key) {
    return byKey.containsKey(key) ? Math.max(1, byKey.get(key).messages) : 0;
  }

  /** Returns the timestamp of a key's first message here, or of the one before it. */
  Instant since(String key) {
    return byKey.get(key).since;
  }
}
