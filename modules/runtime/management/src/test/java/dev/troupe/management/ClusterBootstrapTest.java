package dev.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three actor systems find each other through Cluster Bootstrap while none of them is ready. */
@Tag("cluster")
@Timeout(120)
class ClusterBootstrapTest {

  @TempDir Path folder;

  private final int[] ports = new int[3];

  private ManagedNode start(int index) {
    String settings =
        """
        troupe.cluster-journal { nodes = [n0, n1, n2], node = n%d }
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
        pekko.cluster.jmx.enabled = off
        pekko.extensions = ["org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap"]
        pekko.management.cluster.bootstrap.contact-point-discovery {
          service-name = app, discovery-method = config, required-contact-point-nr = 3, stable-margin = 1s
        }
        pekko.management.cluster.bootstrap.contact-point.filter-on-fallback-port = off
        pekko.discovery.config.services.app.endpoints = [
          { host = 127.0.0.1, port = %d }, { host = 127.0.0.1, port = %d }, { host = 127.0.0.1, port = %d }
        ]
        """
            .formatted(index, ports[0], ports[1], ports[2]);
    return new ManagedNode(folder.resolve("n" + index), ports[index], settings);
  }

  @Test
  void clusterFormsWhileNoNodeIsReadyAndReadinessFollowsTheQuorum() throws Exception {
    for (int i = 0; i < ports.length; i++) {
      ports[i] = ManagedNode.freePort();
    }
    try (var first = start(0)) {
      assertThat(first.get("/ready")).startsWith("500");
      assertThat(first.get("/alive")).startsWith("200");
      assertThat(first.get("/bootstrap/seed-nodes")).startsWith("200");
      try (var second = start(1);
          var third = start(2)) {
        first.await("/ready", "200 ");
        second.await("/ready", "200 ");
        third.await("/troupe/journal", "\"tolerated_failures\":1");
      }
      first.await("/ready", "500 ");
      assertThat(first.get("/alive")).startsWith("200");
    }
  }
}
