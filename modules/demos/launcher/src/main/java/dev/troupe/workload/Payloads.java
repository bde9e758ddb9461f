package dev.troupe.workload;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * Converts arguments and results to JSON and back. The simulation does that too, so that a type
 * that real JVMs cannot exchange fails in both worlds.
 */
final class Payloads {
  /** The value cannot be written as JSON, or cannot be read back. */
  static final class UnsupportedException extends RuntimeException {
    UnsupportedException(Class<?> type, JsonProcessingException cause) {
      super(
          "%s cannot be sent as JSON (%s): use a record of strings, numbers and collections"
              .formatted(type.getName(), cause.getOriginalMessage()),
          cause);
    }
  }

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .addModules(
              new Jdk8Module(),
              new JavaTimeModule(),
              new ParameterNamesModule(JsonCreator.Mode.PROPERTIES))
          .visibility(PropertyAccessor.FIELD, Visibility.ANY)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(
              SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
              SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
          .build();

  private Payloads() {}

  /** Without their type arguments, a list of longs would be read back as one of integers. */
  static void requireComplete(Class<?> type) {
    if (type == Object.class || type.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          "%s does not say what it contains, so JSON cannot be read back: wrap it in a record, such as record Ids(List<Long> ids)"
              .formatted(type.getName()));
    }
  }

  static String write(@Nullable Object value, Class<?> type) {
    try {
      return JSON.writeValueAsString(type == Void.class || type == Done.class ? null : value);
    } catch (JsonProcessingException e) {
      throw new UnsupportedException(type, e);
    }
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new UnsupportedException(JsonNode.class, e);
    }
  }

  static <T> T read(JsonNode json, Class<T> type) {
    try {
      return type == Done.class ? type.cast(Done.done()) : JSON.treeToValue(json, type);
    } catch (JsonProcessingException e) {
      throw new UnsupportedException(type, e);
    }
  }
}
