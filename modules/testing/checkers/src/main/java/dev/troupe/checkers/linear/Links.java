package dev.troupe.checkers.linear;

import dev.troupe.checkers.form.Keys;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Splits calls that access several objects into connected components. */
final class Links {
  private final Map<String, String> parent = new TreeMap<>();

  private Links() {}

  /**
   * Calls that must be checked together.
   *
   * @param name describes the key and the linked objects
   * @param key the key to remove from the calls; see {@link Keys}
   */
  record Part(String name, String key, List<Call> calls) {}

  /** Returns the components of a history, in order of first use. */
  static List<Part> parts(List<Call> calls, Model<?> model) {
    List<Part> parts = new ArrayList<>();
    Keys.split(calls).forEach((key, some) -> parts.addAll(new Links().parts(key, some, model)));
    return parts;
  }

  private List<Part> parts(String key, List<Call> calls, Model<?> model) {
    List<String> touched = new ArrayList<>(calls.size());
    for (Call call : calls) {
      List<String> objects = model.touches(Keys.takenOff(key, call));
      objects.forEach(object -> join(objects.getFirst(), object));
      touched.add(objects.isEmpty() ? "" : objects.getFirst());
    }
    if (parent.isEmpty()) {
      return List.of(new Part(key, key, calls));
    }
    Map<String, List<Call>> linked = new LinkedHashMap<>();
    for (int i = 0; i < calls.size(); i++) {
      linked.computeIfAbsent(root(touched.get(i)), any -> new ArrayList<>()).add(calls.get(i));
    }
    Map<String, List<String>> objects = Values.grouped(List.copyOf(parent.keySet()), this::root);
    List<Part> parts = new ArrayList<>();
    linked.forEach(
        (root, part) -> {
          String names = String.join(" ", objects.getOrDefault(root, List.of()));
          parts.add(new Part((key + " " + names).strip(), key, part));
        });
    return parts;
  }

  private void join(String a, String b) {
    parent.put(root(a), root(b));
  }

  private String root(String object) {
    String root = object;
    for (String above = parent.get(root); above != null && !above.equals(root); ) {
      root = above;
      above = parent.get(root);
    }
    String at = object;
    while (!at.equals(root)) {
      at = parent.put(at, root);
    }
    return root;
  }
}
