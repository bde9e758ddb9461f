package dev.troupe.benchmarks.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.benchmarks.load.Api;

/**
 * A node's hint counters, summed over all targets.
 *
 * @param bytes the node's own estimate
 */
record HintCounters(long waiting, long bytes, long stored, long replayed, long expired) {

  static HintCounters at(Api api) {
    JsonNode targets = api.get("/hints").body().path("targets");
    return new HintCounters(
        sum(targets, "waiting"),
        sum(targets, "bytes"),
        sum(targets, "stored"),
        sum(targets, "replayed"),
        sum(targets, "expired"));
  }

  private static long sum(JsonNode targets, String field) {
    return targets.valueStream().mapToLong(target -> target.path(field).asLong()).sum();
  }
}
