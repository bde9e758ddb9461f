package dev.troupe.coordination.extension;

import dev.troupe.core.extension.JsonValues;
import java.util.List;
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

  T readOfAnyBuild(String text) {
    return json.type() == String.class ? read(text) : json.readOfAnyBuild(text);
  }
}
