package com.example.guides.fivepatterns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.Heartbeat.GetPhi;
import dev.troupe.membership.heartbeat.Heartbeat.Metadata;
import dev.troupe.membership.heartbeat.Heartbeat.Phi;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.testkit.ProtocolTestKit;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class PhiTest {

  @Test
  void twoSecondsOfSilenceAreFourDeviations() {
    try (var kit = ProtocolTestKit.create("troupe.heartbeat.nodes = [n1, n2]")) {
      var settings = HeartbeatSettings.from(kit.config());
      var about = new Metadata(0, "shop", "1.0");
      var n1 = kit.spawn(HeartbeatKeeper.create(kit.node("n1"), settings, 1, about));

      n1.tell(new Beat(new NodeId("n2"), 1, 1, about, Duration.ZERO, Optional.empty()));
      kit.timePasses(Duration.ofSeconds(2));

      Phi reply = kit.ask(n1, (ActorRef<Phi> to) -> new GetPhi("n2", to));
      assertThat(reply.phi().orElseThrow()).isBetween(4.4, 4.6);
    }
  }
}
