package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes JSON values immutable and compact, because a history holds millions. {@link
 * JsonNode#deepCopy} returns a mutable copy.
 */
final class ImmutableJson {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private ImmutableJson() {}

  @SuppressWarnings("unchecked") // as Jackson declares deepCopy
  private static final class FixedArray extends ArrayNode {
    FixedArray(List<JsonNode> elements) {
      super(JSON, elements);
    }
  }

  @SuppressWarnings("unchecked")
  private static final class FixedObject extends ObjectNode {
    FixedObject(Map<String, JsonNode> fields) {
      super(JSON, fields);
    }
  }

  static JsonNode of(JsonNode value) {
    return switch (value) {
      case FixedArray fixed -> fixed;
      case FixedObject fixed -> fixed;
      case ArrayNode list -> {
        JsonNode[] elements = new JsonNode[list.size()];
        for (int i = 0; i < elements.length; i++) {
          elements[i] = of(list.get(i));
        }
        yield new FixedArray(List.of(elements));
      }
      case ObjectNode object -> {
        Map<String, JsonNode> fields = LinkedHashMap.newLinkedHashMap(object.size());
        object.properties().forEach(field -> fields.put(field.getKey(), of(field.getValue())));
        yield new FixedObject(Collections.unmodifiableMap(fields));
      }
      default -> value; // scalars never change
    };
  }
}
