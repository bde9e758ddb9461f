package com.example.guides.fivepatterns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.health.Level;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.Heartbeat.LevelChanged;
import dev.troupe.membership.heartbeat.Heartbeat.Metadata;
import dev.troupe.membership.heartbeat.Heartbeat.News;
import dev.troupe.membership.heartbeat.Heartbeat.Subscribe;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.testkit.ProtocolTestKit;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Test;

class HeartbeatTest {

  @Test
  void silentPeerIsSuspectedAndThenFailed() {
    try (var kit = ProtocolTestKit.create("troupe.heartbeat.nodes = [n1, n2]")) {
      var settings = HeartbeatSettings.from(kit.config());
      var about = new Metadata(0, "shop", "1.0");
      var n1 = kit.spawn(HeartbeatKeeper.create(kit.node("n1"), settings, 1, about));
      TestProbe<News> subscriber = kit.probe();
      n1.tell(new Subscribe(subscriber.ref()));

      n1.tell(new Beat(new NodeId("n2"), 1, 1, about, Duration.ZERO, Optional.empty()));
      assertThat(subscriber.expectMessageClass(LevelChanged.class).to()).isEqualTo(Level.HEALTHY);
      kit.timePasses(Duration.ofSeconds(3));
      assertThat(subscriber.expectMessageClass(LevelChanged.class).to()).isEqualTo(Level.SUSPECT);
      kit.timePasses(Duration.ofSeconds(2));
      assertThat(subscriber.expectMessageClass(LevelChanged.class).to()).isEqualTo(Level.FAILED);
    }
  }
}
