package com.example.market;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Appends to immutable collections, and keeps their order. */
public final class Immutables {
  private Immutables() {}

  public static <T> List<T> plus(List<T> list, T element) {
    return Stream.concat(list.stream(), Stream.of(element)).toList();
  }

  public static <T> Set<T> plus(Set<T> set, T element) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(plus(List.copyOf(set), element)));
  }
}
