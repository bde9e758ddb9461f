package dev.troupe.checkers.history;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;

/** An unboxed list of ints. It grows only while the file is being read. */
final class LineNumbers extends AbstractList<Integer> implements RandomAccess {
  private int[] numbers = new int[64];
  private int size;

  void append(int number) {
    if (size == numbers.length) {
      numbers = Arrays.copyOf(numbers, size + size / 2);
    }
    numbers[size++] = number;
  }

  @Override
  public Integer get(int place) {
    return numbers[Objects.checkIndex(place, size)];
  }

  @Override
  public int size() {
    return size;
  }
}
