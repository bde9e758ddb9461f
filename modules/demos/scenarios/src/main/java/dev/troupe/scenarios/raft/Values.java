package dev.troupe.scenarios.raft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Keys and values in the format of the cas-register model. */
final class Values {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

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
    return JSON.objectNode().put("key", key);
  }

  /** What a read found. */
  static ObjectNode answer(JsonNode read) {
    return keyed(read.path("key").asText()).put("value", RegisterRequests.value(read).orElse(null));
  }
}
