package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.journal.rows.Rows;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * Reads one actor's rows as they are after all of its changes, durable or not.
 *
 * <p>A replica must have the version {@link #floor}, and {@link #changed} overlays all later ones.
 * One read is in flight at a time, for all lookups that were waiting, and the floor stays until
 * they have used its reply.
 */
final class RowReader<S> {
  /** Lets a replica answer that is this many changes behind. */
  private static final int MAX_LAG = 4;

  private static final int MAX_KEYS_PER_READ = 64;
  private static final int MAX_KNOWN_ABSENT = 512;

  private record Change(long version, Optional<Row> row) {}

  private record Lookup<S>(List<String> keys, Continuation<S> again) {}

  private final Rows rows;
  private final OwnerActor<S> actor;
  private final NavigableMap<String, Change> changed = new TreeMap<>();
  private final Map<String, Row> found = new LinkedHashMap<>();
  private final SequencedSet<String> absent = new LinkedHashSet<>();
  private final Queue<Lookup<S>> lookups = new ArrayDeque<>();
  private final Queue<Runnable> reads = new ArrayDeque<>();
  private long floor;
  private long durable;
  private boolean isReading;

  RowReader(Rows rows, OwnerActor<S> actor, long version) {
    this.rows = rows;
    this.actor = actor;
    this.floor = version;
    this.durable = version;
  }

  /** Takes a change as soon as it is decided. */
  void add(RowChanges changes) {
    changes
        .deletes()
        .forEach(key -> changed.put(key, new Change(changes.version(), Optional.empty())));
    for (Row row : changes.puts()) {
      changed.put(row.key(), new Change(changes.version(), Optional.of(row)));
      absent.remove(row.key());
    }
  }

  void persisted(long version) {
    durable = version;
    startNext();
  }

  /** Continues with those of the rows that exist, or reads them and then starts again. */
  Effect<Wire, S> get(
      List<String> keys, Continuation<S> again, Function<List<Row>, Effect<Wire, S>> next) {
    var existing = new ArrayList<Row>();
    for (String key : keys) {
      if (changed.containsKey(key)) {
        changed.get(key).row().ifPresent(existing::add);
      } else if (found.containsKey(key)) {
        existing.add(found.get(key));
      } else if (!absent.contains(key)) {
        lookups.add(new Lookup<>(keys, again));
        if (lookups.size() == 1) {
          submit(this::lookUp);
        }
        return actor.effects().none();
      }
    }
    return next.apply(existing);
  }

  private void lookUp() {
    var keys = new ArrayList<String>();
    var waiting = new ArrayList<Continuation<S>>();
    while (!lookups.isEmpty() && keys.size() < MAX_KEYS_PER_READ) {
      keys.addAll(lookups.element().keys());
      waiting.add(lookups.remove().again());
    }
    if (!lookups.isEmpty()) {
      reads.add(this::lookUp);
    }
    actor.await(
        rows.get(actor.reader(floor), keys),
        (state, existing) -> {
          existing.forEach(row -> found.put(row.key(), row));
          keys.stream()
              .filter(key -> !found.containsKey(key) && !changed.containsKey(key))
              .forEach(absent::addLast);
          // Each is a command of its own, because together they might not fit into one write.
          Continuation<S> last = waiting.removeLast();
          Continuation<S> finish = later -> finished(last.apply(later));
          waiting.add(finish);
          waiting.stream().skip(1).forEach(actor::later);
          return waiting.getFirst().apply(state);
        });
  }

  /** Continues with the first rows that have the prefix and follow a key. */
  Effect<Wire, S> scan(
      String prefix, String after, int limit, BiFunction<S, List<Row>, Effect<Wire, S>> next) {
    submit(() -> new Scan(prefix, after, limit, next).readAfter(after));
    return actor.effects().none();
  }

  private final class Scan {
    private final String prefix;
    private final String after;
    private final int limit;
    private final BiFunction<S, List<Row>, Effect<Wire, S>> next;
    private final NavigableMap<String, Row> result = new TreeMap<>();

    Scan(String prefix, String after, int limit, BiFunction<S, List<Row>, Effect<Wire, S>> next) {
      this.prefix = prefix;
      this.after = after;
      this.limit = limit;
      this.next = next;
    }

    void readAfter(String key) {
      actor.await(rows.scan(actor.reader(floor), prefix, key, limit), this::add);
    }

    private Effect<Wire, S> add(S state, Rows.Page page) {
      page.rows().forEach(row -> result.put(row.key(), row));
      changed
          .tailMap(after, false)
          .forEach(
              (key, change) -> {
                if (key.startsWith(prefix) && key.compareTo(page.next().orElse(key)) <= 0) {
                  change
                      .row()
                      .ifPresentOrElse(row -> result.put(key, row), () -> result.remove(key));
                }
              });
      if (result.size() < limit && page.next().isPresent()) {
        readAfter(page.next().get());
        return actor.effects().none();
      }
      return finished(next.apply(state, result.values().stream().limit(limit).toList()));
    }
  }

  private void submit(Runnable read) {
    reads.add(read);
    startNext();
  }

  private Effect<Wire, S> finished(Effect<Wire, S> effect) {
    isReading = false;
    found.clear();
    while (absent.size() > MAX_KNOWN_ABSENT) {
      absent.removeFirst();
    }
    startNext();
    return effect;
  }

  private void startNext() {
    if (isReading) {
      return;
    }
    if (floor < durable - MAX_LAG) {
      floor = durable - MAX_LAG;
      changed.values().removeIf(it -> it.version() <= floor);
    }
    if (!reads.isEmpty()) {
      isReading = true;
      reads.remove().run();
    }
  }
}
