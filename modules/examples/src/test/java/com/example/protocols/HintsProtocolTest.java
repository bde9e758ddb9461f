package com.example.protocols;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.HintsKeeper;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Ring;
import dev.troupe.testkit.ProtocolTestKit;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Hinted handoff by example. Node n1 stores a write that n2 has missed, and a probe acts as n2. */
class HintsProtocolTest {

  private static final NodeId N2 = new NodeId("n2");
  private static final Ring RING = new Ring(List.of(new NodeId("n1"), N2), 8, 2);
  private static final Siblings<Content> MILK =
      Siblings.<Content>none().update(VersionVector.EMPTY, Content.of(Bytes.of("milk")), "n1");

  @AutoClose private final ProtocolTestKit kit = ProtocolTestKit.create();
  private final TestProbe<Replica.Command> replica = kit.probe("n2", Replica.KEY);
  private final ActorRef<Hints.Command> hints = startHints();

  @Test
  void missedWriteIsReplayedWhenTheReplicaReturns() {
    hints.tell(new Hints.Away(N2));
    hints.tell(new Hints.Keep(N2, "cart", MILK, () -> {}));
    kit.timePasses(ofSeconds(60));
    replica.expectNoMessage();

    hints.tell(new Hints.Back(N2));
    kit.timePasses(ofSeconds(1));
    assertThat(replica.expectMessageClass(Replica.Merge.class).state()).isEqualTo(MILK);
  }

  @Test
  void hintIsKeptAndSentAgainUntilItIsAcknowledged() {
    storeAHint();
    kit.timePasses(ofSeconds(1));
    expectReplay();

    kit.timePasses(ofSeconds(12)); // the timeout and the retry interval
    Replica.Merge merge = expectReplay();
    assertThat(waitingHints()).isEqualTo(1);

    merge.replyTo().tell(new Replica.Merged(merge.request(), N2));
    assertThat(waitingHints()).isZero();
  }

  @Test
  void hintSurvivesARestart() {
    hints.tell(new Hints.Away(N2));
    storeAHint();

    kit.stop(hints);
    startHints(); // The new actor assumes that the replica is healthy.
    kit.timePasses(ofSeconds(1));
    expectReplay();
  }

  private ActorRef<Hints.Command> startHints() {
    return kit.spawn(HintsKeeper.create(kit.node("n1"), HintsSettings.from(kit.config()), RING));
  }

  private void storeAHint() {
    TestProbe<String> coordinator = kit.probe();
    hints.tell(new Hints.Keep(N2, "cart", MILK, () -> coordinator.ref().tell("persisted")));
    coordinator.expectMessage("persisted");
  }

  private Replica.Merge expectReplay() {
    Replica.Merge merge = replica.expectMessageClass(Replica.Merge.class);
    assertThat(merge.key()).isEqualTo("cart");
    assertThat(merge.state()).isEqualTo(MILK);
    return merge;
  }

  private long waitingHints() {
    return kit.ask(hints, Hints.GetFigures::new).targets().getFirst().waiting();
  }
}
