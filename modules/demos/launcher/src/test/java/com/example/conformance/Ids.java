package com.example.conformance;

import dev.troupe.core.Wire;
import java.util.List;
import java.util.stream.Stream;

/** A list that can be stored and sent. */
record Ids(List<String> all) implements Wire {
  static final Ids NONE = new Ids(List.of());

  Ids plus(String id) {
    return new Ids(Stream.concat(all.stream(), Stream.of(id)).toList());
  }
}
