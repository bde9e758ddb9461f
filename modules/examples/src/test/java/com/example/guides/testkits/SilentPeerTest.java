package com.example.guides.testkits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.testkit.ProtocolTestKit;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Test;

class SilentPeerTest {

  @Test
  void silentPeerStillReceivesHeartbeats() {
    try (var kit = ProtocolTestKit.create("troupe.heartbeat.nodes = [n1, n2]")) {
      TestProbe<Heartbeat.Command> n2 = kit.probe("n2", Heartbeat.KEY);
      var settings = HeartbeatSettings.from(kit.config());
      var about = new Heartbeat.Metadata(0, "shop", "1.0");
      kit.spawn(HeartbeatKeeper.create(kit.node("n1"), settings, 1, about));
      assertThat(n2.expectMessageClass(Beat.class).sequence()).isEqualTo(1);

      kit.timePasses(Duration.ofSeconds(1));
      assertThat(n2.expectMessageClass(Beat.class).sequence()).isEqualTo(2);
    }
  }
}
