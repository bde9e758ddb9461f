package dev.troupe.clusterjournal.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class ProfileTest {

  @Test
  void daemonProcessesMoveAsFastAsEntities() {
    var cluster = ConfigFactory.parseResources("troupe-failover.conf").getConfig("pekko.cluster");

    // Pekko reads the settings of Distributed Data only from the main section.
    assertThat(cluster.getConfig("sharded-daemon-process.sharding").root().unwrapped())
        .isEqualTo(
            cluster.getConfig("sharding").withoutPath("distributed-data").root().unwrapped());
  }
}
