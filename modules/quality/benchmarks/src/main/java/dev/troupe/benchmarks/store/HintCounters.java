package dev.troupe.benchmarks.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.benchmarks.load.Api;

/**
 * A node's hint counters, summed over all targets.
 *
 * @param bytes the node's own estimate
 */
record HintCounters(long waiting, long bytes, long stored, long replayed, long expired) {

  static final HintCounters NONE = new HintCounters(0, 0, 0, 0, 0);

  static HintCounters at(Api api) {
    HintCounters all = NONE;
    for (JsonNode target : Api.require(() -> api.get("/hints")).body().path("targets")) {
      all = all.and(target);
    }
    return all;
  }

  private HintCounters and(JsonNode target) {
    return new HintCounters(
        waiting + target.path("waiting").asLong(),
        bytes + target.path("bytes").asLong(),
        stored + target.path("stored").asLong(),
        replayed + target.path("replayed").asLong(),
        expired + target.path("expired").asLong());
  }
}
