package dev.troupe.clusterjournal.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class ProfileTest {

  @Test
  void daemonProcessesMoveAsFastAsEntities() {
    var cluster = ConfigFactory.parseResources("troupe-failover.conf").getConfig("pekko.cluster");

    assertThat(cluster.getConfig("sharded-daemon-process.sharding").root().unwrapped())
        .isEqualTo(cluster.getConfig("sharding").root().unwrapped());
  }
}
