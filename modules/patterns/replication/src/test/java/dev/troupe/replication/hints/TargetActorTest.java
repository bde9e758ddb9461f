package dev.troupe.replication.hints;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.TestNode;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Ring;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The actor under test stores the writes that replica n2 has missed on node n1. {@link HintsKeeper}
 * runs one such actor for each other node.
 */
class TargetActorTest {

  private static final Config CONFIG =
      ConfigFactory.parseString(
              """
      pekko.actor.provider = local
      pekko.actor.testkit.typed.timefactor = 10 # probes wait for 30 s
      troupe.hints { timeout = 2s, retry-interval = 10s }
      """)
          .withFallback(EventSourcedBehaviorTestKit.config())
          .withFallback(ConfigFactory.load());
  private static final NodeId N2 = new NodeId("n2");
  private static final Siblings<Content> MILK =
      Siblings.<Content>none().update(VersionVector.EMPTY, Content.of(Bytes.of("milk")), "n1");

  private final ActorTestKit kit = ActorTestKit.create(ManualTime.config().withFallback(CONFIG));
  private final AtomicLong clock = new AtomicLong();
  private final TestProbe<Replica.Command> replica = kit.createTestProbe();
  private EventSourcedBehaviorTestKit<Target.Command, Wire, TargetState> hints;

  @BeforeEach
  void storeAHintWhileTheReplicaIsDown() {
    var nodes = new TestNode.Directory();
    new TestNode("n2", nodes, 1).discovery().announce(Replica.KEY, replica.ref());
    var n1 = new TestNode("n1", nodes, 1, clock::get);
    var ring = new Ring(List.of(n1.id(), N2), 8, 2);
    var context =
        new HintsContext(n1, HintsSettings.from(CONFIG), ring, repair -> {}, Plugins.DEFAULT);
    hints =
        EventSourcedBehaviorTestKit.create(
            kit.system(),
            TargetActor.create(context, N2),
            EventSourcedBehaviorTestKit.disabledSerializationSettings().withVerifyEvents(true));

    hints.runCommand(new Target.Away()); // from the failure detector
    TestProbe<String> coordinator = kit.createTestProbe();
    var hint = new Hint("cart", MILK, n1.wall().now());
    hints.runCommand(new Target.Keep(hint, () -> coordinator.ref().tell("persisted"), () -> {}));
    coordinator.expectMessage("persisted");
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void hintIsReplayedWhenTheReplicaReturnsAndKeptUntilAcknowledged() {
    secondsPass(60);
    replica.expectNoMessage();

    hints.runCommand(new Target.Back());
    secondsPass(1);
    Replica.Merge merge = expectReplay();
    assertThat(waitingHints()).isEqualTo(1);

    merge.replyTo().tell(new Replica.Merged(merge.request(), N2));
    assertThat(waitingHints()).isZero();
  }

  @Test
  void unacknowledgedHintIsSentAgain() {
    hints.runCommand(new Target.Back());
    secondsPass(1);
    expectReplay();

    secondsPass(3); // the timeout
    secondsPass(10); // the retry interval
    expectReplay();
  }

  /** A restarted node sends heartbeats before its replica can be found. */
  @Test
  void hintThatIsLostJustAfterTheReturnIsSentAgainWithoutAPause() {
    hints.runCommand(new Target.Back());
    secondsPass(1);
    expectReplay();

    secondsPass(3); // the timeout
    secondsPass(1);
    expectReplay();
  }

  @Test
  void hintSurvivesARestart() {
    hints.restart(); // The new actor assumes that the replica is healthy.

    secondsPass(1);
    expectReplay();
  }

  private Replica.Merge expectReplay() {
    Replica.Merge merge = replica.expectMessageClass(Replica.Merge.class);
    assertThat(merge.key()).isEqualTo("cart");
    assertThat(merge.state()).isEqualTo(MILK);
    return merge;
  }

  private long waitingHints() {
    return hints.<Hints.TargetFigures>runCommand(Target.GetFigures::new).reply().waiting();
  }

  private void secondsPass(int seconds) {
    waitingHints(); // The reply shows that the actor has processed all earlier messages.
    clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
    ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(seconds));
  }
}
