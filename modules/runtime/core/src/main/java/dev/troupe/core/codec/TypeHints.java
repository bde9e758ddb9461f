package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.POJONode;
import java.io.IOException;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Restores what neither JSON nor the declared type says: the class of a JDK value that is declared
 * as {@code Object}, and the comparator of a sorted collection. Hints are stored by JSON pointer.
 */
final class TypeHints {
  /** Stored data may come from any client, so it can name only these classes. */
  private static final Pattern CLASSES =
      Pattern.compile(
          "\\[[BIJD]|java\\.(lang\\.(Long|Short|Byte|Float|Double|Character)|math\\.Big\\w+|time\\.\\w+"
              + "|net\\.URI|util\\.(UUID|Date|Locale|Currency|Optional|Set))");

  private static final SortedMap<String, Comparator<?>> ORDERS = new TreeMap<>();

  static {
    ORDERS.put("reversed", Comparator.<String>reverseOrder());
    ORDERS.put("case-insensitive", String.CASE_INSENSITIVE_ORDER);
  }

  /** By node, because a migration may move them. */
  private final Map<JsonNode, Comparator<?>> orders = new IdentityHashMap<>();

  private JsonNode read;

  static Optional<String> ofClass(Object value) {
    String name = value instanceof Set ? Set.class.getName() : value.getClass().getName();
    return Optional.of(name).filter(CLASSES.asMatchPredicate());
  }

  static Optional<String> ofOrder(Comparator<?> order) {
    return ORDERS.keySet().stream().filter(name -> ORDERS.get(name) == order).findFirst();
  }

  /** Returns the tree with the hinted values in place of their JSON. */
  JsonNode apply(ObjectMapper mapper, JsonNode tree, JsonNode hints)
      throws IOException, ClassNotFoundException {
    for (var hint : hints.properties()) {
      var at = JsonPointer.compile(hint.getKey());
      String name = hint.getValue().asText();
      if (ORDERS.containsKey(name)) {
        orders.put(tree.at(at), ORDERS.get(name));
      } else if (!CLASSES.matcher(name).matches()) {
        throw new ClassNotFoundException(name);
      } else if (!tree.at(at).isMissingNode()) {
        var value = new POJONode(mapper.treeToValue(tree.at(at), Class.forName(name)));
        if (at.matches()) {
          return value;
        } else if (tree.at(at.head()) instanceof ArrayNode list) {
          list.set(at.last().getMatchingIndex(), value);
        } else {
          tree.withObject(at.head()).set(at.last().getMatchingProperty(), value);
        }
      }
    }
    return tree;
  }

  <T> T read(ObjectMapper mapper, JsonNode tree, JavaType type) throws IOException {
    read = tree;
    var reader = mapper.readerFor(type);
    return (orders.isEmpty() ? reader : reader.withAttribute(TypeHints.class, this))
        .readValue(tree);
  }

  /** Returns the collection that was read at this position, with its comparator if it had one. */
  @SuppressWarnings("unchecked") // it was written with this comparator
  Object sorted(JsonPointer at, Object container) {
    var order = (Comparator<Object>) orders.get(read.at(at));
    if (order != null && container instanceof Map<?, ?> entries) {
      var map = new TreeMap<>(order);
      map.putAll(entries);
      return map;
    } else if (order != null && container instanceof Set<?> elements) {
      var set = new TreeSet<>(order);
      set.addAll(elements);
      return set;
    } else if (order != null && container instanceof PriorityQueue<?> elements) {
      var queue = new PriorityQueue<>(order);
      queue.addAll(elements);
      return queue;
    }
    return container;
  }
}
