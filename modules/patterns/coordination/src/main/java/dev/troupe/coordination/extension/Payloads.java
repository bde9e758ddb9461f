package dev.troupe.coordination.extension;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Shape;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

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
    boolean isMigrated = read.version() != json.codec().version();
    if (!read.hasUnknownFields() || isMigrated) {
      return read.value();
    } else if (isOfAnotherType(text)) {
      throw RejectedException.byTroupe("It has too few fields of " + json.type().getName());
    }

    List<String> missing = missing(parse(text).orElseThrow(), new Shape(json.codec()));
    if (!missing.isEmpty() && read.loss().isPresent()) {
      throw RejectedException.byTroupe(
          "It lacks %s, and %s. If it is of another type, move it to another prefix; if a field was removed, name that in @JsonIgnoreProperties"
              .formatted(missing, read.loss().orElseThrow()));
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
    Optional<JsonNode> parsed = parse(text);
    if (parsed.isEmpty()) {
      return !isMistypedObject(text);
    }
    JsonNode value = parsed.get();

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

  private Optional<JsonNode> parse(String text) {
    try {
      return Optional.of(json.codec().mapper().readTree(text));
    } catch (JsonProcessingException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Unrelated records often share an id, but then most fields of both are their own. With exactly
   * half, a record counts as a version of this type if it lacks only optional fields.
   */
  private static boolean sharesFewFields(JsonNode value, Shape shape) {
    long stored = value.propertyStream().filter(it -> !it.getKey().equals("@troupe")).count();
    long shared = fields(shape).filter(value::has).count();
    long all = Math.min(stored, fields(shape).count());
    return shared == 0
        || 2 * shared < all
        || (2 * shared == all && !missing(value, shape).isEmpty());
  }

  private static List<String> missing(JsonNode value, Shape shape) {
    return fields(shape).filter(it -> shape.isExpected("." + it) && !value.has(it)).toList();
  }

  private static Stream<String> fields(Shape shape) {
    return shape.paths().keySet().stream()
        .filter(it -> it.matches("\\.[^.\\[|]+"))
        .map(it -> it.substring(1));
  }

  private boolean isMistypedObject(String text) {
    return text.startsWith("{")
        && new Shape(json.codec())
            .paths().keySet().stream()
                .anyMatch(it -> it.startsWith(".") && text.contains('"' + it.substring(1) + '"'));
  }
}
