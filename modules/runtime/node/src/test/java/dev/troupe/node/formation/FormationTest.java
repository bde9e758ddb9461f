package dev.troupe.node.formation;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.SelfUp;
import org.apache.pekko.cluster.typed.Subscribe;
import org.junit.jupiter.api.Test;

/** A node that is alone on its list. */
class FormationTest {

  /** Pekko stops it after mistaking the removal of the previous incarnation for its own. */
  @Test
  void memberExitsWhenItsDistributedDataStops() throws Exception {
    var config =
        ConfigFactory.parseString(
                """
                pekko { loglevel = WARNING, actor.provider = cluster, coordinated-shutdown.exit-jvm = off }
                pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                """)
            .withFallback(ConfigFactory.load());
    var kit = ActorTestKit.create("troupe", config);
    try {
      var system = kit.system();
      var cluster = Cluster.get(system);
      var contacts = List.of(cluster.selfMember().address().toString());
      TestProbe<SelfUp> up = kit.createTestProbe();
      cluster.subscriptions().tell(Subscribe.create(up.getRef(), SelfUp.class));
      Formation.start(
          system, config.withValue(Formation.CONTACTS, ConfigValueFactory.fromIterable(contacts)));
      up.receiveMessage();
      var classic = Adapter.toClassic(system);
      classic.stop(DistributedData.get(classic).replicator());
      system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
      assertThat(CoordinatedShutdown.get(classic).getShutdownReason())
          .contains(CoordinatedShutdown.clusterDowningReason());
    } finally {
      kit.shutdownTestKit();
    }
  }
}
