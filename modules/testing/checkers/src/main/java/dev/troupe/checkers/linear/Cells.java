package dev.troupe.checkers.linear;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * An immutable row of ints, all 0 at first, of which a change makes another in little room, however
 * long it is: a hundred thousand states of a set are no hundred thousand copies of it.
 *
 * <p>All rows that come from one share an array. It holds one of them; each other knows a neighbour
 * that it differs from in one place. To look into a row brings the array to it, along the
 * neighbours, which is short for who changes a row that was just made (Baker, "Shallow binding
 * makes functional arrays fast", 1991). Not for several threads.
 */
final class Cells {
  private int[] array; // null while a neighbour is nearer to it
  private Cells neighbour;
  private int place;
  private int value; // here, at that place
  private final int filled;
  private final long hash;

  private Cells(int[] array, int filled, long hash) {
    this.array = array;
    this.filled = filled;
    this.hash = hash;
  }

  static Cells empty() {
    return new Cells(new int[8], 0, 0);
  }

  int get(int place) {
    bringArray();
    return place < array.length ? array[place] : 0;
  }

  /** How many are not 0. */
  int filled() {
    return filled;
  }

  /** The places that are not 0, in order. */
  IntStream places() {
    bringArray();
    int[] now = Arrays.copyOf(array, array.length);
    return IntStream.range(0, now.length).filter(place -> now[place] != 0);
  }

  /** The same but for one place. */
  Cells with(int place, int value) {
    int old = get(place);
    if (old == value) {
      return this;
    }
    if (place >= array.length) {
      array = Arrays.copyOf(array, Math.max(place + 1, 2 * array.length));
    }
    int more = (value == 0 ? 0 : 1) - (old == 0 ? 0 : 1);
    var after = new Cells(array, filled + more, hash ^ mixed(place, old) ^ mixed(place, value));
    array[place] = value;
    leadTo(after, place, old);
    return after;
  }

  private static long mixed(int place, int value) {
    return value == 0 ? 0 : Mix.of((long) place << 32 | value);
  }

  private void leadTo(Cells neighbour, int place, int value) {
    this.array = null;
    this.neighbour = neighbour;
    this.place = place;
    this.value = value;
  }

  /** Turns the way to the array around, from its end to here. */
  private void bringArray() {
    if (array != null) {
      return;
    }
    Cells before = null;
    Cells at = this;
    while (at.array == null) {
      Cells next = at.neighbour;
      at.neighbour = before;
      before = at;
      at = next;
    }
    while (before != null) {
      Cells further = before.neighbour;
      int there = at.array[before.place];
      at.array[before.place] = before.value;
      before.array = at.array;
      at.leadTo(before, before.place, there);
      before.neighbour = null;
      at = before;
      before = further;
    }
  }

  /** Those of one array differ at most in the places on the way from one to the other. */
  @Override
  public boolean equals(Object other) {
    if (this == other) {
      return true;
    }
    if (!(other instanceof Cells that) || hash != that.hash || filled != that.filled) {
      return false;
    }
    bringArray();
    Set<Integer> differing = new LinkedHashSet<>();
    for (Cells at = that; at != this; at = at.neighbour) {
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
