package dev.troupe.benchmarks.store;

import static dev.troupe.harness.support.Tooling.JSON;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.management.endpoints.StoreContext;
import dev.troupe.time.version.VersionVector;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A client with its own keys. It remembers the context of its writes, so it can overwrite a value
 * without reading it first.
 */
final class StoreClient {

  private static final int MAX_TRIES = 20;

  private final String name;
  private final String value;
  private final VersionVector[] seen;
  private Api api;
  private int next;

  StoreClient(String name, int keys, int valueBytes) {
    this.name = name;
    this.value = "x".repeat(valueBytes);
    this.seen = new VersionVector[keys];
    Arrays.fill(seen, VersionVector.EMPTY);
  }

  /** Directs further requests to this node. */
  void at(Api node) {
    api = node;
  }

  boolean write() {
    return write(turn());
  }

  private boolean write(int key) {
    var body =
        JSON.createObjectNode()
            .put("value", value)
            .put("context", StoreContext.text(name(key), seen[key]));
    var response = api.send("PUT", path(key), body);
    if (response.status() != 200) {
      lookAgain(key); // the write may have succeeded anyway
      return false;
    }
    seen[key] = seen[key].join(VersionVector.parse(response.body().path("write").asText()));
    return true;
  }

  boolean read() {
    var response = api.get(path(turn()));
    return response.status() == 200 && response.body().path("values").size() == 1;
  }

  private void lookAgain(int key) {
    var response = api.get(path(key));
    if (response.status() == 200) {
      String context = response.body().path("context").asText();
      seen[key] = seen[key].join(StoreContext.parse(name(key), context).seen());
    }
  }

  private int turn() {
    next = (next + 1) % seen.length;
    return next;
  }

  private String name(int key) {
    return name + "-" + key;
  }

  private String path(int key) {
    return "/store/%s?level=quorum".formatted(name(key));
  }

  /** Writes each of its keys, with retries because the nodes are still cold. */
  void fill() {
    IntStream.range(0, seen.length).forEach(this::fill);
  }

  private void fill(int key) {
    if (IntStream.range(0, MAX_TRIES).noneMatch(attempt -> write(key))) {
      throw new IllegalStateException(
          "%s could not be written in %d attempts".formatted(path(key), MAX_TRIES));
    }
  }
}
