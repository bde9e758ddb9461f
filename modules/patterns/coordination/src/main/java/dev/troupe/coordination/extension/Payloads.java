package dev.troupe.coordination.extension;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Shape;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Stores strings as they are, so that HTTP clients see the same text, and other types as JSON. */
record Payloads<T>(JsonValues<T> json) {

  String write(T value) {
    return json.type() == String.class && value instanceof String text ? text : json.write(value);
  }

  /** Returns the text that version 0.4 wrote. */
  String asInEarlierReleases(T value) {
    return json.type() == String.class ? write(value) : json.codec().asInEarlierReleases(value);
  }

  /**
   * Returns the text of a stored value's successor, with the fields that only other builds know.
   */
  String replace(Optional<String> stored, Function<Optional<T>, T> change) {
    if (stored.isEmpty() || json.type() == String.class) {
      return write(change.apply(stored.map(this::read)));
    }
    var read = json.decode(stored.get());
    return json.replace(List.of(read), change.apply(Optional.of(read.value())));
  }

  T read(String text) {
    return json.type() == String.class ? json.type().cast(text) : json.read(text);
  }

  /**
   * Like {@link #read}, but rejects a record that may be of another type: unlike a key, a prefix
   * can match values that the caller did not mean.
   */
  T readWatched(String text) {
    if (json.type() == String.class) {
      return read(text);
    }
    var read = json.decode(text);
    if (read.doubt().isPresent()) {
      throw RejectedException.byTroupe(
          "%s. It may not be of type %s. If that field was removed, name it in @JsonIgnoreProperties"
              .formatted(read.doubt().orElseThrow(), json.type().getSimpleName()));
    }
    return read.value();
  }

  T readOfAnyBuild(String text) {
    return json.type() == String.class ? read(text) : json.readOfAnyBuild(text);
  }

  /**
   * Returns whether a text is no version of this type at all. A class of the JDK has no other
   * versions, except for a wider integer, and an object needs enough fields in common.
   */
  boolean isOfAnotherType(String text) {
    JsonNode value;
    try {
      value = json.codec().mapper().readTree(text);
    } catch (JsonProcessingException malformed) {
      return !isMistypedObject(text);
    }

    if (json.type().getClassLoader() == null) {
      return !(value.isIntegralNumber() && Number.class.isAssignableFrom(json.type()));
    }
    var shape = new Shape(json.codec());
    if (value.path("@troupe").path("version").asInt() > 1) {
      return false; // A migration may have changed everything.
    } else if (shape.rootKind().equals("object")) {
      return sharesFewFields(value, shape);
    }
    return json.type().isEnum()
        ? !value.isTextual()
        : !text.endsWith(Codec.VERSION_1) && !value.isContainerNode();
  }

  /** Unrelated records often share an id, but then most fields of both are their own. */
  private static boolean sharesFewFields(JsonNode value, Shape shape) {
    var stored =
        value.propertyStream().map(Map.Entry::getKey).filter(it -> !it.equals("@troupe")).toList();
    long declared =
        shape.paths().keySet().stream().filter(it -> it.matches("\\.[^.\\[|]+")).count();
    long shared = stored.stream().filter(it -> shape.paths().containsKey("." + it)).count();
    return shared == 0 || 2 * shared < Math.min(stored.size(), declared);
  }

  private boolean isMistypedObject(String text) {
    return text.startsWith("{")
        && new Shape(json.codec())
            .paths().keySet().stream()
                .anyMatch(it -> it.startsWith(".") && text.contains('"' + it.substring(1) + '"'));
  }
}
