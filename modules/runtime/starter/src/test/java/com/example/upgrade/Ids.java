package com.example.upgrade;

import dev.troupe.core.Wire;
import java.util.List;
import java.util.stream.Stream;

/** The ids of the writes that were applied. One that was applied twice is listed twice. */
record Ids(List<String> all) implements Wire {

  static final Ids NONE = new Ids(List.of());

  Ids with(String id) {
    return new Ids(Stream.concat(all.stream(), Stream.of(id)).toList());
  }
}
