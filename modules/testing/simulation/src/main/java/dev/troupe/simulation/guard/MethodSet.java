package dev.troupe.simulation.guard;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Methods by their owner. A lookup builds no string, because every call in every loaded class is
 * looked up in a dozen of these sets.
 */
final class MethodSet {

  private final Map<String, Set<String>> namesByOwner = new HashMap<>();

  private MethodSet() {}

  /** Takes internal names such as {@code java/lang/Thread.start}. */
  static MethodSet of(String... methods) {
    var set = new MethodSet();
    for (String method : methods) {
      int dot = method.indexOf('.');
      set.namesByOwner
          .computeIfAbsent(method.substring(0, dot), owner -> new HashSet<>())
          .add(method.substring(dot + 1));
    }
    return set;
  }

  boolean hasOwner(String owner) {
    return namesByOwner.containsKey(owner);
  }

  boolean contains(String owner, String name) {
    Set<String> names = namesByOwner.get(owner);
    return names != null && names.contains(name);
  }
}
