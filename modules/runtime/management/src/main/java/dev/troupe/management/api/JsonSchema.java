package dev.troupe.management.api;

import static dev.troupe.management.api.Response.object;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the schemas of an OpenAPI document from Java types. */
enum JsonSchema {
  /** Allows no other fields. */
  REQUEST,
  /** Has names in snake case, and may gain fields. */
  RESPONSE;

  Map<String, Object> of(Type type) {
    if (type instanceof ParameterizedType generic) {
      var element = of(List.of(generic.getActualTypeArguments()).getLast());
      if (generic.getRawType() == Optional.class) {
        element.put("nullable", true);
        return element;
      }
      return Map.class.isAssignableFrom((Class<?>) generic.getRawType())
          ? object("type", "object", "additionalProperties", element)
          : object("type", "array", "items", element);
    } else if (type == String.class) {
      return object("type", "string");
    } else if (type == long.class || type == Long.class) {
      return object("type", "integer", "format", "int64");
    } else if (type == int.class || type == Integer.class) {
      return object("type", "integer", "format", "int32");
    } else if (type == boolean.class || type == Boolean.class) {
      return object("type", "boolean");
    } else if (type == double.class || type == Double.class) {
      return object("type", "number");
    } else if (type == Instant.class) {
      return object("type", "string", "format", "date-time");
    } else if (type instanceof Class<?> it && it.isEnum()) {
      var names =
          Stream.of(it.getEnumConstants()).map(one -> one.toString().toLowerCase(Locale.ROOT));
      return object("type", "string", "enum", names.toList());
    } else if (type instanceof Class<?> it && it.isArray()) {
      return object("type", "array", "items", of(it.componentType()));
    } else if (type instanceof Class<?> it && it.isAnnotationPresent(JsonSubTypes.class)) {
      return oneOf(it);
    } else if (type instanceof Class<?> nested && nested.isRecord()) {
      return record(nested, List.of());
    }
    // An application's own type must not keep a node from describing its other endpoints.
    return type == JsonNode.class ? object("type", "object") : object();
  }

  /**
   * @param replaced the fields that the header {@code Idempotency-Key} can replace
   */
  Map<String, Object> record(Class<?> type, List<String> replaced) {
    var properties = object();
    var required = new ArrayList<String>();
    for (RecordComponent component : fields(type).toList()) {
      String name = name(component);
      var property = of(component.getGenericType());
      JsonSetter setter = component.getAccessor().getAnnotation(JsonSetter.class);
      JsonInclude include = component.getAccessor().getAnnotation(JsonInclude.class);
      if (setter != null && setter.nulls() == Nulls.SET
          || include != null && include.value() == JsonInclude.Include.ALWAYS) {
        property.put("nullable", true);
      }
      if (replaced.contains(name)) {
        property.put("description", "Required without the header " + Endpoints.IDEMPOTENCY_KEY);
      } else if (component.getType() != Optional.class) {
        required.add(name);
      }
      properties.put(name, property);
    }
    var schema =
        object(
            "type", "object", "properties", properties, "additionalProperties", this == RESPONSE);
    if (!required.isEmpty()) {
      schema.put("required", required);
    }
    return schema;
  }

  private String name(RecordComponent component) {
    Class<?> type = component.getDeclaringRecord();
    return this == REQUEST || type.isAnnotationPresent(JsonNaming.class)
        ? Json.name(component)
        : Json.name(component).replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
  }

  private static Stream<RecordComponent> fields(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .flatMap(
            it ->
                it.getAccessor().isAnnotationPresent(JsonUnwrapped.class)
                    ? fields(it.getType())
                    : Stream.of(it));
  }

  private static Map<String, Object> oneOf(Class<?> type) {
    String field = type.getAnnotation(JsonTypeInfo.class).property();
    var variants = new ArrayList<Object>();
    for (var variant : type.getAnnotation(JsonSubTypes.class).value()) {
      var name = object(field, object("type", "string", "enum", List.of(variant.name())));
      var tag = object("type", "object", "properties", name, "required", List.of(field));
      variants.add(object("allOf", List.of(tag, RESPONSE.of(variant.value()))));
    }
    return object("oneOf", variants);
  }
}
