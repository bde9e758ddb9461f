package dev.troupe.benchmarks.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.benchmarks.load.Api;
import java.io.IOException;

/**
 * A node's hint counters, summed over all targets.
 *
 * @param bytes the node's own estimate
 */
record HintCounters(long waiting, long bytes, long stored, long replayed, long expired) {

  static final HintCounters NONE = new HintCounters(0, 0, 0, 0, 0);

  static HintCounters at(Api api) {
    try {
      HintCounters all = NONE;
      for (JsonNode target : api.get("/hints").body().path("targets")) {
        all = all.and(target);
      }
      return all;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("cannot read a node's hints", e);
    }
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
