package dev.troupe.replication.swarm;

import dev.troupe.core.Bytes;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.VersionVector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Records the requests and replies of clients, and checks each read against the store's guarantees.
 * Every value is unique, so it identifies its write.
 */
final class StoreModel {

  /** One attempted write, whatever its outcome. */
  static final class Write {
    final String key;
    final Optional<Bytes> value;
    final Level level;

    /** The context that the writer passed. */
    VersionVector context = VersionVector.EMPTY;

    /** The writes whose values the writer had read. */
    final Set<Write> read = new LinkedHashSet<>();

    /** The acknowledged earlier writes of the same session. */
    final Set<Write> own = new LinkedHashSet<>();

    Optional<Dot> dot = Optional.empty();
    boolean acknowledged;
    boolean rejected;

    private Write(String key, Optional<Bytes> value, Level level) {
      this.key = key;
      this.value = value;
      this.level = level;
    }

    @Override
    public String toString() {
      return "%s at %s (%s)"
          .formatted(
              value.map(it -> it.text().strip()).orElse("delete"),
              level,
              dot.map(Dot::toString).orElse("no dot"));
    }
  }

  private final SortedMap<String, List<Write>> writes = new TreeMap<>();
  private int values;

  /** Returns a new value of about this size. */
  Bytes newValue(int size) {
    String name = "v" + ++values;
    return Bytes.of(name + " ".repeat(Math.max(0, size - name.length())));
  }

  Write begin(String key, Optional<Bytes> value, Level level) {
    var write = new Write(key, value, level);
    writes.computeIfAbsent(key, any -> new ArrayList<>()).add(write);
    return write;
  }

  void end(Write write, Store.Reply reply) {
    if (reply instanceof Store.Written written) {
      write.acknowledged = true;
      write.dot = Optional.of(written.dot());
    }
    write.rejected = reply instanceof Store.Refused || reply instanceof Store.Overloaded;
  }

  /** Returns the keys that may have been written. */
  List<String> keys() {
    return writes.keySet().stream()
        .filter(key -> writesOf(key).stream().anyMatch(it -> it.acknowledged))
        .toList();
  }

  private List<Write> writesOf(String key) {
    return writes.getOrDefault(key, List.of());
  }

  /** Returns the acknowledged writes of at least this level. */
  List<Write> acknowledged(String key, Level weakest) {
    return writesOf(key).stream()
        .filter(it -> it.acknowledged && it.level.compareTo(weakest) >= 0)
        .toList();
  }

  /** Returns the writes whose values a read returned, and checks that there are such writes. */
  List<Write> identify(Store.Found found) {
    var shown = new ArrayList<Write>();
    for (var version : found.siblings().versions()) {
      if (version.value().value().isPresent()) {
        Write write =
            writesOf(found.key()).stream()
                .filter(it -> !it.rejected && it.value.equals(version.value().value()))
                .findFirst()
                .orElseThrow(
                    () ->
                        new AssertionError("a read returned a value that nobody wrote: " + found));
        if (!write.dot.orElse(version.dot()).equals(version.dot())) {
          throw new AssertionError("a write was applied twice: " + write + " and " + version.dot());
        }
        write.dot = Optional.of(version.dot());
        shown.add(write);
      }
    }
    return shown;
  }

  /** Checks that each of these writes is in the result, unless another may have replaced it. */
  void checkNotLost(Store.Found found, Collection<Write> required) {
    var shown = identify(found);
    for (Write write : required) {
      if (write.value.isPresent() && !shown.contains(write) && !mayBeReplaced(write)) {
        throw new AssertionError(
            "a write is missing from a read: %s of %s; got %s".formatted(write, write.key, shown));
      }
    }
  }

  private boolean mayBeReplaced(Write write) {
    return writesOf(write.key).stream()
        .anyMatch(
            it ->
                !it.rejected
                    && (it.own.contains(write) || it.context.covers(write.dot.orElseThrow())));
  }

  /**
   * Checks that the result has no value that one of these writes replaced.
   *
   * @param sessionsHold false once a disk is lost: it may have had a session's only copy of a write
   */
  void checkNotStale(Store.Found found, Collection<Write> required, boolean sessionsHold) {
    for (Write value : identify(found)) {
      for (Write write : required) {
        if (write.read.contains(value)) {
          throw new AssertionError(
              "a replaced value came back: %s of %s, after %s".formatted(value, value.key, write));
        }
        if (sessionsHold && write.own.contains(value) && isReplacedBy(value, write)) {
          throw new AssertionError(
              "a session's write outlived its next one: %s of %s, after %s"
                  .formatted(value, value.key, write));
        }
      }
    }
  }

  /** A write replaces only the session's previous one, so each pair in between must overlap. */
  private static boolean isReplacedBy(Write earlier, Write later) {
    var chain = new ArrayList<>(later.own);
    chain.add(later);
    return IntStream.range(chain.indexOf(earlier), chain.size() - 1)
        .allMatch(i -> overlap(chain.get(i), chain.get(i + 1)));
  }

  /** Otherwise the later write may succeed while the earlier one's replicas are unavailable. */
  private static boolean overlap(Write earlier, Write later) {
    var levels = List.of(earlier.level, later.level);
    return levels.contains(Level.ALL) || levels.stream().allMatch(Level.QUORUM::equals);
  }
}
