package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The JSON of a value, which knows the record, bean or map behind each of its objects, and its
 * sets.
 */
final class ObjectTree {
  record Bean(Object value, ObjectNode json) {}

  final JsonNode root;
  final List<Bean> beans = new ArrayList<>();
  private final Map<JsonNode, Object> byNode = new IdentityHashMap<>();
  private final Map<JsonNode, Map<?, ?>> maps = new IdentityHashMap<>();
  private final Set<JsonNode> sets = Collections.newSetFromMap(new IdentityHashMap<>());

  ObjectTree(Codec<?> codec, Object value) throws IOException {
    var found = new LinkedHashMap<JsonPointer, Object>();
    var foundMaps = new LinkedHashMap<JsonPointer, Map<?, ?>>();
    var foundSets = new ArrayList<JsonPointer>();
    var text = new StringWriter();
    try (var to =
        new JsonGeneratorDelegate(codec.mapper().createGenerator(text), false) {
          @Override
          public void writeStartArray(Object of) throws IOException {
            super.writeStartArray(of);
            if (of instanceof Set || of instanceof scala.collection.Set) {
              foundSets.add(getOutputContext().pathAsPointer());
            }
          }

          @Override
          public void writeStartArray(Object of, int size) throws IOException {
            writeStartArray(of);
          }

          @Override
          public void writeStartObject(Object of) throws IOException {
            super.writeStartObject(of);
            if (of instanceof Map<?, ?> map) {
              foundMaps.put(getOutputContext().pathAsPointer(), map);
            } else if (of != null && !(of instanceof JsonNode)) {
              found.put(getOutputContext().pathAsPointer(), of);
            }
          }
        }) {
      codec.writer().writeValue(to, value);
    }
    root = Mappers.tree(codec.mapper(), text.toString());
    found.forEach((at, bean) -> beans.add(new Bean(bean, (ObjectNode) root.at(at))));
    foundMaps.forEach((at, map) -> maps.put(root.at(at), map));
    foundSets.forEach(at -> sets.add(root.at(at)));
    beans.forEach(bean -> byNode.put(bean.json, bean.value));
  }

  Optional<Object> beanAt(JsonNode node) {
    return Optional.ofNullable(byNode.get(node));
  }

  Optional<Map<?, ?>> mapAt(JsonNode node) {
    return Optional.ofNullable(maps.get(node));
  }

  /** Whether a field has the value that it gets from data of a build without that field. */
  boolean isUnset(JsonNode value) {
    return value.isNull()
        || (value.isContainerNode() && value.isEmpty() && beanAt(value).isEmpty());
  }

  boolean isSet(JsonNode node) {
    return sets.contains(node);
  }
}
