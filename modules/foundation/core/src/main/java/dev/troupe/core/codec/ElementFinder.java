package dev.troupe.core.codec;

import dev.troupe.core.codec.CachedContainer.Predecessors;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the indexes of a container's elements during one pass over its successor, either by key or
 * by JSON. It is fastest if they have kept their order. An element can be taken only once, so that
 * two elements of the successor never share a mutable object.
 */
final class ElementFinder {
  static final int ABSENT = -1;

  /** Building the hash table costs about as much as this many linear searches. */
  private static final int MAX_SEARCHES = 8;

  private final CachedContainer container;
  private final int size;
  private final BitSet taken;

  /** The index after that of the element that was found last. */
  private int cursor;

  private int searches;

  /** The first index of each key or JSON, and for each index the next one with the same. */
  private @Nullable Map<Object, Integer> first;

  private Integer[] next = {};

  ElementFinder(CachedContainer container) {
    this.container = container;
    this.size = container.elements.size();
    this.taken = new BitSet(size);
  }

  /** Finds an element whose key is this very object. */
  @SuppressWarnings("ReferenceEquality") // equal objects may have different JSON
  int withKey(@Nullable Object key) {
    if (isFree(cursor) && keyAt(cursor) == key) {
      return cursor++;
    }
    return searches++ < MAX_SEARCHES
        ? search(index -> keyAt(index) == key)
        : lookUp(key, () -> new IdentityHashMap<>(size), this::keyAt);
  }

  /** Finds the element that is next in order, if this position of the text has its JSON. */
  int nextAt(String text, int position) {
    boolean matches =
        isFree(cursor)
            && container.isAt(cursor, text, position)
            && JsonScanner.isDelimiter(text.charAt(position + container.length(cursor)));
    return matches ? cursor++ : ABSENT;
  }

  int withJson(String json) {
    return searches++ < MAX_SEARCHES
        ? search(index -> container.hasJson(index, json))
        : lookUp(json, () -> LinkedHashMap.newLinkedHashMap(size), container::json);
  }

  void take(int index) {
    taken.set(index);
  }

  /** Returns the containers within the elements that were not taken. */
  Predecessors remainingContainers() {
    var containers = new ArrayList<CachedContainer>();
    for (int i = taken.nextClearBit(0); i < size; i = taken.nextClearBit(i + 1)) {
      containers.addAll(container.elements.get(i).containers);
    }
    return new Predecessors(containers);
  }

  private int search(IntPredicate matches) {
    for (int step = 0; step < size; step++) {
      int index = cursor + step < size ? cursor + step : cursor + step - size;
      if (matches.test(index) && isFree(index)) {
        return found(index);
      }
    }
    return ABSENT;
  }

  private int lookUp(
      @Nullable Object id, Supplier<Map<Object, Integer>> table, IntFunction<Object> idAt) {
    if (first == null) {
      first = table.get();
      next = new Integer[size];
      for (int i = size - 1; i >= 0; i--) {
        next[i] = first.put(idAt.apply(i), i);
      }
    }
    Integer index = first.get(id);
    while (index != null && !isFree(index)) {
      index = next[index];
      first.put(id, index);
    }
    return index == null ? ABSENT : found(index);
  }

  private int found(int index) {
    cursor = index + 1;
    return index;
  }

  private boolean isFree(int index) {
    return index < size && !taken.get(index);
  }

  private @Nullable Object keyAt(int index) {
    return container.elements.get(index).key;
  }
}
