package dev.troupe.core.codec;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.Bytes;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.stream.Stream;

/** Hashes a canonical form of a value. The hashes are stored, so that form must never change. */
final class Fingerprint {
  private final ObjectTree tree;

  private Fingerprint(ObjectTree tree) {
    this.tree = tree;
  }

  static long of(ObjectTree tree) {
    return ByteBuffer.wrap(Bytes.of(new Fingerprint(tree).canonical(tree.root)).sha256()).getLong();
  }

  private String canonical(JsonNode node) {
    return switch (node.getNodeType()) {
      case OBJECT ->
          node.propertyStream()
              .filter(field -> !(isBean(node) && tree.isUnset(field.getValue())))
              .filter(field -> !isDefaultPrimitive(node, field.getKey(), field.getValue()))
              .map(field -> text(field.getKey()) + canonical(field.getValue()))
              .sorted()
              .collect(joining(",", "{", "}"));
      case ARRAY -> {
        var elements = node.valueStream().map(this::canonical);
        yield (tree.isSet(node) ? elements.sorted() : elements).collect(joining(",", "[", "]"));
      }
      case STRING -> text(node.asText());
      case NUMBER -> node.decimalValue().stripTrailingZeros().toString();
      default -> node.asText();
    };
  }

  private boolean isDefaultPrimitive(JsonNode parent, String name, JsonNode value) {
    boolean isDefault =
        value.isNumber() ? value.doubleValue() == 0 : value.isBoolean() && !value.booleanValue();
    return isDefault
        && tree.beanAt(parent).stream()
            .flatMap(
                bean ->
                    Stream.<Class<?>>iterate(
                        bean.getClass(), Objects::nonNull, Class::getSuperclass))
            .flatMap(type -> Stream.of(type.getDeclaredFields()))
            .anyMatch(field -> field.getName().equals(name) && field.getType().isPrimitive());
  }

  private boolean isBean(JsonNode node) {
    return tree.beanAt(node).isPresent();
  }

  private static String text(String value) {
    return value.length() + ":" + value;
  }
}
