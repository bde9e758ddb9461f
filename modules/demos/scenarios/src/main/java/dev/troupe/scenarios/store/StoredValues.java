package dev.troupe.scenarios.store;

import static dev.troupe.harness.support.Tooling.JSON;
import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.TreeSet;

/** What clients keep in the store, and how they resolve siblings. */
enum StoredValues {

  /** Each client has its own keys, and the newest value replaces the others. */
  NOTES("quorum") {
    @Override
    String key(int client, int choice) {
      return "note-%d-%d".formatted(client, choice);
    }

    @Override
    String value(String write, List<String> siblings) {
      return write;
    }

    @Override
    String write(String value) {
      return value;
    }

    @Override
    List<String> items(String value) {
      return List.of();
    }
  },

  /**
   * All clients share the carts. A client merges the siblings before it adds an item (Dynamo §4.4).
   */
  CARTS("one") {
    @Override
    String key(int client, int choice) {
      return "cart-" + choice;
    }

    @Override
    String value(String write, List<String> siblings) {
      var items = new TreeSet<String>();
      siblings.forEach(cart -> items.addAll(items(cart)));
      items.add(write);
      var cart = object().put("write", write);
      items.forEach(cart.putArray("items")::add);
      return cart.toString();
    }

    @Override
    String write(String value) {
      return cart(value).path("write").asText();
    }

    @Override
    List<String> items(String value) {
      return StoreRequests.texts(cart(value).path("items"));
    }
  };

  private final String level;

  StoredValues(String level) {
    this.level = level;
  }

  /** Returns the consistency level. Carts stay available on both sides of a partition. */
  String level() {
    return level;
  }

  /**
   * @param client from 1
   * @param choice among its keys, from 1
   */
  abstract String key(int client, int choice);

  /** Returns the value to write after reading these siblings. */
  abstract String value(String write, List<String> siblings);

  /** Returns the write that produced a value. */
  abstract String write(String value);

  /** Returns the items in a value. Each is named after the write that added it. */
  abstract List<String> items(String value);

  /** What was read, for the history. */
  ObjectNode view(JsonNode read) {
    var view = object();
    var values = view.putArray("values");
    var items = new TreeSet<String>();
    for (String value : StoreRequests.texts(read.path("values"))) {
      values.add(write(value));
      items.addAll(items(value));
    }
    if (this == CARTS) {
      items.forEach(view.putArray("items")::add);
    }
    return view;
  }

  private static JsonNode cart(String value) {
    try {
      return JSON.readTree(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "the store returned a value that no client wrote: " + value, e);
    }
  }
}
