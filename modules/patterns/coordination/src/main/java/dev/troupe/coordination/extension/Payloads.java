package dev.troupe.coordination.extension;

import dev.troupe.core.extension.JsonValues;

/** Stores strings as they are, so that HTTP clients see the same text, and other types as JSON. */
record Payloads<T>(JsonValues<T> json) {

  String write(T value) {
    return json.type() == String.class && value instanceof String text ? text : json.write(value);
  }

  T read(String text) {
    return json.type() == String.class ? json.type().cast(text) : json.read(text);
  }

  T readOfAnyBuild(String text) {
    return json.type() == String.class ? read(text) : json.readOfAnyBuild(text);
  }
}
