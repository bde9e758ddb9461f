package com.example.protocols;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.health.Level;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.Heartbeat.LevelChanged;
import dev.troupe.membership.heartbeat.Heartbeat.Metadata;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.testkit.ProtocolTestKit;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The heartbeat protocol by example. Node n1 runs the actor, and the test acts as its peer n2. */
class HeartbeatProtocolTest {

  private static final Metadata METADATA = new Metadata(0, "worker", "1.0");

  @AutoClose
  private final ProtocolTestKit kit =
      ProtocolTestKit.create(
          """
          troupe.heartbeat.nodes = [n1, n2]
          troupe.heartbeat.profiles.default {
            interval = 1s, jitter = 0, check-interval = 1s
            acceptable-pause = 2s, fail-after = 3s, recovery-beats = 3
          }
          """);

  private final TestProbe<Heartbeat.Command> n2 = kit.probe("n2", Heartbeat.KEY);
  private final TestProbe<Heartbeat.News> subscriber = kit.probe();
  private ActorRef<Heartbeat.Command> n1;
  private long sequence;

  @BeforeEach
  void start() {
    var settings = HeartbeatSettings.from(kit.config());
    n1 = kit.spawn(HeartbeatKeeper.create(kit.node("n1"), settings, 1, METADATA));
    n1.tell(new Heartbeat.Subscribe(subscriber.ref()));
    assertThat(n2.expectMessageClass(Beat.class).sequence()).as("sent at startup").isEqualTo(1);
  }

  @Test
  void nextHeartbeatEchoesTheLastOneReceived() {
    heartbeatFromN2();
    kit.timePasses(ofSeconds(1));

    Beat beat = n2.expectMessageClass(Beat.class);
    assertThat(beat.sequence()).isEqualTo(2);
    assertThat(beat.echo()).contains(new Heartbeat.Echo(1, 1, ofSeconds(1)));
  }

  @Test
  void silentPeerIsSuspectedBeforeItIsMarkedAsFailed() {
    heartbeatFromN2();
    assertThat(subscriber.expectMessageClass(LevelChanged.class).to()).isEqualTo(Level.HEALTHY);

    kit.timePasses(
        ofSeconds(5)); // the interval and acceptable-pause, and then phi passes its threshold
    assertThat(subscriber.expectMessageClass(LevelChanged.class).to()).isEqualTo(Level.SUSPECT);

    kit.timePasses(ofSeconds(2));
    assertThat(levelOfN2()).as("before fail-after").isEqualTo(Level.SUSPECT);
    kit.timePasses(ofSeconds(1));
    assertThat(subscriber.expectMessageClass(LevelChanged.class).to()).isEqualTo(Level.FAILED);
  }

  @Test
  void suspectRecoversAfterThreeConsecutiveHeartbeats() {
    heartbeatFromN2();
    kit.timePasses(ofSeconds(5));

    for (int i = 0; i < 3; i++) {
      assertThat(levelOfN2()).isEqualTo(Level.SUSPECT);
      heartbeatFromN2();
      kit.timePasses(ofSeconds(1));
    }
    assertThat(levelOfN2()).isEqualTo(Level.HEALTHY);
  }

  private void heartbeatFromN2() {
    n1.tell(new Beat(new NodeId("n2"), 1, ++sequence, METADATA, Duration.ZERO, Optional.empty()));
  }

  private Level levelOfN2() {
    Heartbeat.View view = kit.ask(n1, Heartbeat.GetView::new);
    return view.peers().getFirst().standing().level();
  }
}
