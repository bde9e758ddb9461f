package dev.troupe.coordination.extension;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.troupe.core.extension.RejectedException;
import java.util.Objects;

/** Converts payloads to the text that the group stores. The type comes from the caller alone. */
record Payloads<T>(Class<T> type) {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .addModules(new Jdk8Module(), new JavaTimeModule())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .build();

  /** Also reads the text back, so that a value that cannot be read is never stored. */
  String write(T value) {
    try {
      Objects.requireNonNull(value, "the value is null");
      String text = type == String.class ? (String) value : JSON.writeValueAsString(value);
      read(text);
      return text;
    } catch (JsonProcessingException e) {
      throw rejected(e.getOriginalMessage());
    }
  }

  T read(String text) {
    try {
      T value = type == String.class ? type.cast(text) : JSON.readValue(text, type);
      if (value == null) {
        throw rejected("it is null");
      }
      return value;
    } catch (JsonProcessingException e) {
      throw rejected(e.getOriginalMessage());
    }
  }

  private RejectedException rejected(String reason) {
    return new RejectedException("not a valid %s in JSON: %s".formatted(type.getName(), reason));
  }
}
