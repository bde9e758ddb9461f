package dev.troupe.log.lsm;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The entries of a tree that are not in a file yet. A key that has been read is also found by its
 * hash, because counters are read and rewritten with every write.
 *
 * <p>One thread puts and gets. Once it no longer puts, any thread may call {@link #from}.
 */
final class Memtable {

  /** Holds the value of a key, which is null for a tombstone. */
  static final class Cell {
    byte[] value;
  }

  /** Comparable, so that keys with equal hashes are still found quickly. */
  private record Key(byte[] bytes) implements Comparable<Key> {

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }

    @Override
    public int compareTo(Key other) {
      return Arrays.compareUnsigned(bytes, other.bytes);
    }
  }

  private final NavigableMap<byte[], Cell> sorted = new TreeMap<>(Arrays::compareUnsigned);
  private final Map<Key, Cell> read = new LinkedHashMap<>();

  /** The size of the keys and values. Other threads may read a stale value. */
  long bytes;

  void put(byte[] key, byte[] value) {
    Cell cell = read.get(new Key(key));
    if (cell == null) {
      cell = sorted.computeIfAbsent(key, absent -> new Cell());
    }
    bytes += size(key, value) - size(key, cell.value);
    cell.value = value;
  }

  private static int size(byte[] key, byte[] value) {
    return value == null ? 0 : key.length + value.length;
  }

  void putAll(Memtable other) {
    other.sorted.forEach((key, cell) -> put(key, cell.value));
  }

  /** Returns the key's cell, or null if it has no entry here. */
  Cell get(byte[] key) {
    var hashed = new Key(key);
    Cell cell = read.get(hashed);
    if (cell == null) {
      cell = sorted.get(key);
      if (cell != null) {
        read.put(hashed, cell);
      }
    }
    return cell;
  }

  int size() {
    return sorted.size();
  }

  /** Returns the entries from this key on, including tombstones. */
  Entries from(byte[] key) {
    Iterator<Map.Entry<byte[], Cell>> entries = sorted.tailMap(key, true).entrySet().iterator();
    return new Entries() {

      @Override
      public boolean next() {
        var at = entries.hasNext() ? entries.next() : null;
        return at != null && moveTo(at.getKey(), at.getValue().value);
      }
    };
  }
}
