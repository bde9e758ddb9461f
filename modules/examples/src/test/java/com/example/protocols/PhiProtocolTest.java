package com.example.protocols;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.Heartbeat.Metadata;
import dev.troupe.membership.heartbeat.Heartbeat.Phi;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.testkit.ProtocolTestKit;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The phi accrual failure detector by example. The test sends the heartbeats of n2 and n3 to the
 * heartbeat actor of n1, and asks it for their phi.
 */
class PhiProtocolTest {

  private static final Metadata METADATA = new Metadata(0, "worker", "1.0");

  @AutoClose
  private final ProtocolTestKit kit =
      ProtocolTestKit.create(
          """
          troupe.heartbeat.nodes = [n1, n2, n3]
          troupe.heartbeat.profiles.default {
            interval = 1s, jitter = 0, check-interval = 1s, acceptable-pause = 1s, suspect-phi = 8
          }
          """);

  private final HeartbeatSettings settings = HeartbeatSettings.from(kit.config());
  private final ActorRef<Heartbeat.Command> n1 =
      kit.spawn(HeartbeatKeeper.create(kit.node("n1"), settings, 1, METADATA));
  private long sequence;

  @Test
  void phiIsEmptyBeforeTheFirstHeartbeatAndForAnUnmonitoredNode() {
    assertThat(ask("n2")).isEqualTo(new Phi("n2", true, Optional.empty()));
    assertThat(ask("n9")).isEqualTo(new Phi("n9", false, Optional.empty()));
  }

  @Test
  void phiGrowsDuringSilenceAndDropsAtTheNextHeartbeat() {
    heartbeatFrom("n2");

    kit.timePasses(ofSeconds(1));
    assertThat(phi("n2")).as("the next heartbeat is due").isLessThan(0.1);
    kit.timePasses(ofSeconds(2));
    assertThat(phi("n2")).as("1 s beyond acceptable-pause").isBetween(1.0, 8.0);
    kit.timePasses(ofSeconds(1));
    assertThat(phi("n2")).as("suspected").isGreaterThan(8);

    heartbeatFrom("n2");
    assertThat(phi("n2")).isLessThan(0.1);
  }

  @Test
  void sameSilenceIsLessSuspiciousForAPeerWithLongerIntervals() {
    for (int i = 0; i < 5; i++) { // n2 sends every second, and n3 every other second
      kit.timePasses(ofSeconds(1));
      heartbeatFrom("n2");
      kit.timePasses(ofSeconds(1));
      heartbeatFrom("n2");
      heartbeatFrom("n3");
    }

    kit.timePasses(ofSeconds(3));
    assertThat(phi("n2")).isGreaterThan(8);
    assertThat(phi("n3")).isLessThan(1);
  }

  private void heartbeatFrom(String peer) {
    n1.tell(new Beat(new NodeId(peer), 1, ++sequence, METADATA, Duration.ZERO, Optional.empty()));
  }

  private Phi ask(String peer) {
    return kit.ask(n1, (ActorRef<Phi> replyTo) -> new Heartbeat.GetPhi(peer, replyTo));
  }

  private double phi(String peer) {
    return ask(peer).phi().orElseThrow();
  }
}
