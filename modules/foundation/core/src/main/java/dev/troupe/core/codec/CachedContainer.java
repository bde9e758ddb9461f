package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The elements of a large map or collection, with the JSON that each was parsed from. */
final class CachedContainer {
  /** Where it is in the enclosing element, or in the whole value. */
  final String path;

  /** The deserializer of the elements. Another may make other objects of the same JSON. */
  final JsonDeserializer<?> parsedBy;

  final List<CachedElement> elements;

  private final String text;

  /** Where each element begins in the text, and last the position after the closing bracket. */
  private final int[] starts;

  CachedContainer(
      String path,
      JsonDeserializer<?> parsedBy,
      List<CachedElement> elements,
      String text,
      int[] starts) {
    this.path = path;
    this.parsedBy = parsedBy;
    this.elements = elements;
    this.text = text;
    this.starts = starts;
  }

  /** Returns a container without elements, whose successors Jackson converts as a whole. */
  static CachedContainer empty(String path, JsonDeserializer<?> parsedBy) {
    return new CachedContainer(path, parsedBy, List.of(), "", new int[0]);
  }

  /** Returns the length of an element's JSON. That of a map's entry includes the key. */
  int length(int index) {
    return starts[index + 1] - 1 - starts[index];
  }

  String json(int index) {
    return text.substring(starts[index], starts[index + 1] - 1);
  }

  boolean hasJson(int index, String json) {
    return length(index) == json.length() && isAt(index, json, 0);
  }

  /** Whether the JSON of an element occurs at this position of another text. */
  boolean isAt(int index, String other, int position) {
    return other.regionMatches(position, text, starts[index], length(index));
  }

  /** Appends the JSON of these elements and the commas between them. The end is exclusive. */
  void appendJson(int from, int to, StringBuilder out) {
    out.append(text, starts[from], starts[to] - 1);
  }

  /** Returns the path of the value that this context is at. List indexes shift, so it has none. */
  static String pathOf(JsonStreamContext context) {
    var path = new StringBuilder();
    for (var at = context; !at.inRoot(); at = at.getParent()) {
      path.insert(0, at.inObject() ? "." + at.getCurrentName() : "[]");
    }
    return path.toString();
  }

  /** The containers that may have a successor in the next value. Each is handed out once. */
  static final class Predecessors {
    private final Map<String, Deque<CachedContainer>> byPath = new TreeMap<>();

    Predecessors(List<CachedContainer> containers) {
      containers.forEach(it -> byPath.computeIfAbsent(it.path, path -> new ArrayDeque<>()).add(it));
    }

    /** Removes and returns the first container that had the path of this context. */
    Optional<CachedContainer> take(JsonStreamContext context) {
      return byPath.isEmpty()
          ? Optional.empty()
          : Optional.ofNullable(byPath.get(pathOf(context))).map(Deque::poll);
    }
  }
}
