package dev.troupe.scenarios.raft;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Keys and values in the format of the cas-register model. */
final class Values {

  private Values() {}

  /**
   * The name of a key.
   *
   * @param number from 1
   */
  static String key(int number) {
    return "key-" + number;
  }

  /** Returns an object with the key, to which the caller adds the value. */
  static ObjectNode keyed(String key) {
    return object().put("key", key);
  }

  /** What a read found. */
  static ObjectNode answer(JsonNode read) {
    return keyed(read.path("key").asText()).put("value", RegisterRequests.value(read).orElse(null));
  }
}
