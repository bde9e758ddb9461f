package dev.troupe.core.codec;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Presents ascending entries as a {@link SortedMap}, which an empty {@link TreeMap} copies in
 * linear time. It supports only what that needs.
 */
@SuppressWarnings("JdkObsolete") // TreeMap.putAll looks for a SortedMap
final class SortedEntries extends AbstractMap<Object, Object> implements SortedMap<Object, Object> {
  private final List<CachedElement> entries;

  SortedEntries(List<CachedElement> entries) {
    this.entries = entries;
  }

  @SuppressWarnings("unchecked") // the keys of a TreeMap without a comparator
  static boolean isAscending(List<CachedElement> entries) {
    for (int i = 1; i < entries.size(); i++) {
      if (((Comparable<Object>) entries.get(i - 1).key).compareTo(entries.get(i).key) >= 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public @Nullable Comparator<Object> comparator() {
    return null;
  }

  @Override
  public Set<Entry<Object, Object>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<Object, Object>> iterator() {
        return entries.stream()
            .<Entry<Object, Object>>map(it -> new SimpleImmutableEntry<>(it.key, it.value))
            .iterator();
      }

      @Override
      public int size() {
        return entries.size();
      }
    };
  }

  @Override
  public Object firstKey() {
    return entries.getFirst().key;
  }

  @Override
  public Object lastKey() {
    return entries.getLast().key;
  }

  @Override
  public SortedMap<Object, Object> subMap(Object from, Object to) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SortedMap<Object, Object> headMap(Object to) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SortedMap<Object, Object> tailMap(Object from) {
    throw new UnsupportedOperationException();
  }
}
