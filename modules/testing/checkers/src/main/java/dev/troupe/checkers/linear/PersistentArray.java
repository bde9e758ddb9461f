package dev.troupe.checkers.linear;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A persistent array of ints, initially all 0. An update takes constant space, so the many states
 * of a set are not full copies.
 *
 * <p>All versions share one array, which holds one of them. Every other version points to a
 * neighbour from which it differs in one cell. Reading a version reroots the array to it, which is
 * cheap for a version that was just created (Baker, "Shallow binding makes functional arrays fast",
 * 1991). Not thread-safe.
 */
final class PersistentArray {
  private int[] array; // null unless this version is the root
  private PersistentArray neighbour;
  private int place;
  private int value; // this version's value in the cell that differs
  private final int filled;
  private final long hash;

  private PersistentArray(int[] array, int filled, long hash) {
    this.array = array;
    this.filled = filled;
    this.hash = hash;
  }

  static PersistentArray empty() {
    return new PersistentArray(new int[8], 0, 0);
  }

  int get(int place) {
    bringArray();
    return place < array.length ? array[place] : 0;
  }

  /** Returns the number of nonzero cells. */
  int filled() {
    return filled;
  }

  /** Returns the indices of the nonzero cells, in order. */
  IntStream places() {
    bringArray();
    int[] now = Arrays.copyOf(array, array.length);
    return IntStream.range(0, now.length).filter(place -> now[place] != 0);
  }

  /** Returns a version that differs in one cell. */
  PersistentArray with(int place, int value) {
    int old = get(place);
    if (old == value) {
      return this;
    }
    if (place >= array.length) {
      array = Arrays.copyOf(array, Math.max(place + 1, 2 * array.length));
    }
    int more = (value == 0 ? 0 : 1) - (old == 0 ? 0 : 1);
    var after =
        new PersistentArray(array, filled + more, hash ^ mixed(place, old) ^ mixed(place, value));
    array[place] = value;
    leadTo(after, place, old);
    return after;
  }

  private static long mixed(int place, int value) {
    return value == 0 ? 0 : Mix.of((long) place << 32 | value);
  }

  private void leadTo(PersistentArray neighbour, int place, int value) {
    this.array = null;
    this.neighbour = neighbour;
    this.place = place;
    this.value = value;
  }

  /** Makes this version the root, by reversing the path to the array. */
  private void bringArray() {
    if (array != null) {
      return;
    }
    PersistentArray before = null;
    PersistentArray at = this;
    while (at.array == null) {
      PersistentArray next = at.neighbour;
      at.neighbour = before;
      before = at;
      at = next;
    }
    while (before != null) {
      PersistentArray further = before.neighbour;
      int there = at.array[before.place];
      at.array[before.place] = before.value;
      before.array = at.array;
      at.leadTo(before, before.place, there);
      before.neighbour = null;
      at = before;
      before = further;
    }
  }

  /** Versions of one array can differ only in the cells on the path between them. */
  @Override
  public boolean equals(Object other) {
    if (this == other) {
      return true;
    }
    if (!(other instanceof PersistentArray that) || hash != that.hash || filled != that.filled) {
      return false;
    }
    bringArray();
    Set<Integer> differing = new LinkedHashSet<>();
    for (PersistentArray at = that; at != this; at = at.neighbour) {
      if (at.array != null) {
        return Arrays.equals(places().toArray(), that.places().toArray())
            && places().allMatch(place -> array[place] == that.array[place]);
      }
      if (differing.add(at.place) && get(at.place) != at.value) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(hash);
  }
}
