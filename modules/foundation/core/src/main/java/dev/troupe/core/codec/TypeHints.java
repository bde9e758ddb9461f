package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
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

  private final Map<JsonNode, Class<?>> classes = new IdentityHashMap<>();
  private JsonNode read;

  static Optional<String> ofClass(Object value) {
    String name = value instanceof Set ? Set.class.getName() : value.getClass().getName();
    return Optional.of(name).filter(CLASSES.asMatchPredicate());
  }

  static Optional<String> ofOrder(Comparator<?> order) {
    return ORDERS.keySet().stream().filter(name -> ORDERS.get(name) == order).findFirst();
  }

  /** Attaches the hints to the nodes of a tree, and returns it. */
  JsonNode attach(JsonNode tree, JsonNode hints) throws ClassNotFoundException {
    for (var hint : hints.properties()) {
      var at = JsonPointer.compile(hint.getKey());
      String name = hint.getValue().asText();
      JsonNode node = tree.at(at);
      if (ORDERS.containsKey(name)) {
        orders.put(node, ORDERS.get(name));
      } else if (!CLASSES.matcher(name).matches()) {
        throw new ClassNotFoundException(name);
      } else if (node.isInt() && !at.matches()) { // Small integers share their nodes.
        var own = new IntNode(node.intValue());
        classes.put(own, Class.forName(name));
        if (tree.at(at.head()) instanceof ArrayNode list) {
          list.set(at.last().getMatchingIndex(), own);
        } else {
          tree.withObject(at.head()).set(at.last().getMatchingProperty(), own);
        }
      } else {
        classes.put(node, Class.forName(name));
      }
    }
    return tree;
  }

  <T> T read(ObjectMapper mapper, JsonNode tree, JavaType type) throws IOException {
    read = tree;
    var reader = mapper.readerFor(type);
    return (orders.isEmpty() ? reader : reader.withAttribute(TypeHints.class, this))
        .readValue(classes.isEmpty() ? tree : typed(mapper, tree));
  }

  /** Returns a copy with the hinted values in place of their JSON. */
  private JsonNode typed(ObjectMapper mapper, JsonNode node) throws IOException {
    JsonNode copy = node;
    if (node.isArray()) {
      var list = mapper.createArrayNode();
      for (JsonNode element : node) {
        list.add(typed(mapper, element));
      }
      copy = list;
    } else if (node.isObject()) {
      var fields = mapper.createObjectNode();
      for (var field : node.properties()) {
        fields.set(field.getKey(), typed(mapper, field.getValue()));
      }
      copy = fields;
    }
    if (!classes.containsKey(node)) {
      return copy;
    }
    var nodes = mapper.getNodeFactory();
    Object value = mapper.treeToValue(copy, classes.get(node));
    return switch (value) { // A field of type Number takes only numeric nodes.
      case Long it -> nodes.numberNode(it);
      case Float it -> nodes.numberNode(it);
      case BigDecimal it -> nodes.numberNode(it);
      case BigInteger it -> nodes.numberNode(it);
      default -> nodes.pojoNode(value);
    };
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
