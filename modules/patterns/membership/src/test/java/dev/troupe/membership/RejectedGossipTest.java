package dev.troupe.membership;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.monitoring.Monitoring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signed gossip through the extension, with a key from a file. */
@Tag("slow")
class RejectedGossipTest {
  @Test
  void memberWithAnotherKeyIsCountedAndLoggedAtALimitedRate(@TempDir Path keys) throws IOException {
    try (var cluster = new FarCluster(1, 2, FarCluster.sharedKey(keys, 1))) {
      var stranger = cluster.sim.node("n2");
      stranger.kill();
      stranger.configure(FarCluster.sharedKey(keys, 2));
      stranger.restart();
      cluster.sim.runFor(ofSeconds(50));
      var counts = new TreeMap<String, Double>();
      cluster
          .sim
          .node("n1")
          .call(
              "metrics",
              system ->
                  Monitoring.get(system)
                      .meters()
                      .positive("troupe.gossip.rejected")
                      .forEach(it -> counts.put(it.tagValues.getFirst(), it.value())));
      cluster.sim.runFor(ofSeconds(1));

      assertThat(counts.get("bad-signature")).isGreaterThan(20);
      assertThat(cluster.sim.log())
          .filteredOn(it -> it.contains("Rejected gossip from n2 about n2 (bad-signature)"))
          .hasSize(5);
    }
  }
}
