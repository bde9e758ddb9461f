package dev.troupe.simulation.pekko;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The nodes on which named actors have started and not stopped. Paused nodes do not count. */
final class Instances {
  private final Map<String, List<Incarnation>> byName = new TreeMap<>();

  /** The names with more than one incarnation, counting crashed ones. */
  private final Set<String> several = new TreeSet<>();

  void add(String name, Incarnation incarnation) {
    List<Incarnation> incarnations = byName.computeIfAbsent(name, first -> new ArrayList<>(1));
    incarnations.removeIf(other -> !other.alive());
    incarnations.add(incarnation);
    if (incarnations.size() > 1) {
      several.add(name);
    }
  }

  void remove(String name, Incarnation incarnation) {
    List<Incarnation> incarnations = byName.get(name);
    if (incarnations != null && incarnations.remove(incarnation) && incarnations.isEmpty()) {
      byName.remove(name);
    }
  }

  /** Returns the nodes of one name, newest last. */
  List<String> nodesOf(String name) {
    return alive(name).filter(it -> !it.paused()).map(Incarnation::name).toList();
  }

  List<String> names() {
    return byName.keySet().stream().filter(it -> !nodesOf(it).isEmpty()).toList();
  }

  List<String> nodes() {
    return byName.keySet().stream()
        .flatMap(it -> nodesOf(it).stream())
        .distinct()
        .sorted()
        .toList();
  }

  Map<String, List<String>> onSeveralNodes() {
    if (several.isEmpty()) { // a fast path, since invariants call this after every step
      return Map.of();
    }
    several.removeIf(name -> alive(name).count() < 2);
    var found = new TreeMap<String, List<String>>();
    several.forEach(name -> found.put(name, nodesOf(name)));
    found.values().removeIf(nodes -> nodes.size() < 2);
    return found;
  }

  private Stream<Incarnation> alive(String name) {
    return byName.getOrDefault(name, List.of()).stream().filter(Incarnation::alive);
  }
}
