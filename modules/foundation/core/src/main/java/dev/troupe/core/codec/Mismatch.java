package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** How stored JSON differs from the value that this build has read from it. */
final class Mismatch {
  /** The fields with a value that this build does not have, as {@code Class.field}. */
  final SortedSet<String> unknown = new TreeSet<>();

  /** The fields for which Jackson has invented a zero. */
  final SortedSet<String> invented = new TreeSet<>();

  /** The top-level fields that the JSON lacks. */
  final List<String> absent = new ArrayList<>();

  /** The unknown top-level fields without a value. If dropped, they would get their initial one. */
  final ObjectNode emptied = JsonNodeFactory.instance.objectNode();

  /** The unknown fields of each object that was read. */
  private final Map<Object, ObjectNode> extras = new IdentityHashMap<>();

  private final Codec<?> codec;
  private final Fields fields;
  private final ObjectTree read;

  /**
   * @throws IllegalArgumentException if the value is wrong even for code that only looks at it
   */
  Mismatch(Codec<?> codec, JsonNode stored, Object value) throws IOException {
    this.codec = codec;
    this.fields = new Fields(codec.mapper());
    this.read = new ObjectTree(codec, value);
    compare("the value", stored, read.root);
  }

  boolean isLossy() {
    return !unknown.isEmpty() || !invented.isEmpty();
  }

  private void compare(String field, JsonNode stored, JsonNode seen) {
    if (stored.isObject() && seen.isObject()) {
      var bean = read.beanAt(seen);
      bean.ifPresent(it -> compareFields(it, stored, seen));
      stored.forEachEntry(
          (name, value) ->
              compare(bean.map(it -> label(it, name)).orElse(field), value, seen.path(name)));
    } else if (stored.isArray() && seen.isArray()) {
      compareElements(field, stored, seen);
    } else if (stored.isFloatingPointNumber()
        && seen.isIntegralNumber()
        && !stored.canConvertToExactIntegral()) {
      throw new IllegalArgumentException(
          "%s would change from %s to %s".formatted(field, stored, seen));
    } else if (!isEmpty(stored) && seen.isNull() || losesPrecision(stored, seen)) {
      unknown.add(field);
      invented.add(field);
    }
  }

  private void compareFields(Object bean, JsonNode stored, JsonNode seen) {
    var known = fields.of(codec.mapper().constructType(bean.getClass()));
    boolean hasDefaults = seen == read.root && codec.initial().isPresent();
    var extra = extras.computeIfAbsent(bean, it -> codec.mapper().createObjectNode());
    stored.forEachEntry(
        (name, value) -> {
          if (!seen.has(name) && !known.knows(name)) {
            if (!isEmpty(value)) {
              extra.set(name, value);
              unknown.add(label(bean, name));
            } else if (hasDefaults) {
              emptied.set(name, value);
            }
          }
        });
    for (Fields.Field field : known.all()) {
      boolean isAbsent = field.names().stream().noneMatch(stored::has);
      boolean isWritten = seen.has(field.name()); // An application may omit default values.
      if (isAbsent && !extra.isEmpty() && (isWritten || field.type().isPrimitive())) {
        throw new IllegalArgumentException(
            "%s is not stored, and the stored field '%s' is unknown. If it was renamed, migrate it; if it was removed, name it in @JsonIgnoreProperties"
                .formatted(label(bean, field.name()), Texts.cut(extra.fieldNames().next(), 100)));
      } else if (isAbsent
          && isWritten
          && hasDefaults
          && (field.type().isPrimitive() || !field.mayBeOmitted())) {
        absent.add(field.name());
      } else if (isWritten
          && field.isRequired()
          && seen.get(field.name()).asDouble() == 0
          && field.type().isPrimitive()
          && field.names().stream().noneMatch(stored::hasNonNull)) {
        invented.add(label(bean, field.name()));
      }
    }
  }

  /** A set may have reordered its elements, so they are paired by their common fields first. */
  private void compareElements(String field, JsonNode stored, JsonNode seen) {
    if (seen.size() < stored.size()) {
      unknown.add(field);
      invented.add(field);
      return;
    }
    var common = namesIn(stored);
    common.retainAll(namesIn(seen));
    Function<JsonNode, List<String>> key =
        it -> common.stream().map(name -> it.path(name).asText()).toList();
    var positions = new LinkedHashMap<List<String>, Deque<Integer>>();
    for (int i = 0; i < seen.size(); i++) {
      positions.computeIfAbsent(key.apply(seen.get(i)), it -> new ArrayDeque<>()).add(i);
    }
    for (int i = 0; i < stored.size(); i++) {
      var same = positions.get(key.apply(stored.get(i)));
      compare(field, stored.get(i), seen.get(same == null || same.isEmpty() ? i : same.remove()));
    }
  }

  /** Returns the fields that all elements have. */
  private static Set<String> namesIn(JsonNode list) {
    var names = new TreeSet<String>();
    list.path(0).fieldNames().forEachRemaining(names::add);
    list.forEach(element -> names.removeIf(name -> !element.has(name)));
    return names;
  }

  /**
   * Returns the JSON of the value's successor, with the unknown fields of the top level and of all
   * objects that are unchanged.
   *
   * @throws IllegalArgumentException if an object with unknown fields seems to be modified. Nothing
   *     tells whether they still belong to it
   */
  JsonNode carryInto(Object next) throws IOException {

    var written = new ObjectTree(codec, next);
    var kept = Collections.newSetFromMap(new IdentityHashMap<>());
    var created = new LinkedHashSet<Class<?>>();
    var top = read.beanAt(read.root).filter(it -> it.getClass() == next.getClass());
    for (var bean : written.beans) {
      Object origin = bean.value() == next ? top.orElse(next) : bean.value();
      if (extras.containsKey(origin)) {
        extras.get(origin).forEachEntry(bean.json()::putIfAbsent);
        kept.add(origin);
      } else {
        created.add(origin.getClass());
      }
    }
    for (var bean : read.beans) {
      var extra = extras.get(bean.value());
      if (extra != null
          && !extra.isEmpty()
          && !kept.contains(bean.value())
          && created.contains(bean.value().getClass())) {
        throw new IllegalArgumentException(
            "this build would lose the stored field %s. To drop it, name it in @JsonIgnoreProperties"
                .formatted(label(bean.value(), extra.fieldNames().next())));
      }
    }
    emptied.forEachEntry((name, value) -> ((ObjectNode) written.root).putIfAbsent(name, value));
    return written.root;
  }

  /** A larger difference comes from the application's own constructor. */
  private static boolean losesPrecision(JsonNode stored, JsonNode seen) {
    return stored.isNumber()
        && seen.isDouble()
        && stored.floatValue() == seen.floatValue()
        && stored.decimalValue().compareTo(seen.decimalValue()) != 0;
  }

  private static boolean isEmpty(JsonNode value) {
    return value.isNull() || value.isContainerNode() && value.isEmpty();
  }

  private static String label(Object bean, String field) {
    return bean.getClass().getSimpleName() + "." + Texts.cut(field, 100);
  }
}
