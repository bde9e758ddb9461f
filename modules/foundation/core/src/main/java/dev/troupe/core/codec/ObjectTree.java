package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The JSON of a value, which knows the record or bean behind each of its objects. */
final class ObjectTree {
  record Bean(Object value, ObjectNode json) {}

  final JsonNode root;
  final List<Bean> beans = new ArrayList<>();
  private final Map<JsonNode, Object> byNode = new IdentityHashMap<>();

  ObjectTree(Codec<?> codec, Object value) throws IOException {
    var found = new LinkedHashMap<JsonPointer, Object>();
    var text = new StringWriter();
    try (var to =
        new JsonGeneratorDelegate(codec.mapper().createGenerator(text), false) {
          @Override
          public void writeStartObject(Object of) throws IOException {
            super.writeStartObject(of);
            if (of != null && !(of instanceof Map) && !(of instanceof JsonNode)) {
              found.put(getOutputContext().pathAsPointer(), of);
            }
          }
        }) {
      codec.writer().writeValue(to, value);
    }
    root = Mappers.tree(codec.mapper(), text.toString());
    found.forEach((at, bean) -> beans.add(new Bean(bean, (ObjectNode) root.at(at))));
    beans.forEach(bean -> byNode.put(bean.json, bean.value));
  }

  Optional<Object> beanAt(JsonNode node) {
    return Optional.ofNullable(byNode.get(node));
  }
}
