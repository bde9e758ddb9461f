package com.example.protocols;

import static dev.troupe.replication.store.Level.ONE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.testkit.ProtocolTestKit;
import dev.troupe.time.version.VersionVector;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Hinted handoff by example. Two nodes replicate a cart, and n2 misses a write. */
class HintsProtocolTest {

  private static final Bytes MILK = Bytes.of("milk");

  @AutoClose
  private final ProtocolTestKit kit =
      ProtocolTestKit.create("troupe.store { nodes = [n1, n2], replication-factor = 2 }");

  private ActorRef<Store.Command> n1 = start("n1");
  private ActorRef<Store.Command> n2 = start("n2");

  @BeforeEach
  void writeWhileN2IsDown() {
    kit.timePasses(ofSeconds(5)); // New replicas first copy from each other.
    kit.stop(n2);

    TestProbe<Store.PutReply> client = kit.probe();
    n1.tell(new Store.Put("cart", MILK, VersionVector.EMPTY, ONE, client.ref()));
    kit.timePasses(ofSeconds(1));
    client.expectMessageClass(Store.Written.class);
  }

  @Test
  void hintWaitsUntilItsReplicaReturns() {
    kit.timePasses(ofSeconds(60));
    assertThat(hintsForN2().waiting()).isEqualTo(1);

    n2 = start("n2");
    kit.timePasses(ofSeconds(15)); // n1 tries again about every 12 s
    assertThat(hintsForN2().waiting()).isZero();

    kit.stop(n1);
    assertThat(cartOn(n2)).containsExactly(Content.of(MILK));
  }

  @Test
  void hintSurvivesARestartOfItsNode() {
    kit.stop(n1);
    n2 = start("n2");
    assertThat(cartOn(n2)).as("stale without the hint").isEmpty();

    n1 = start("n1");
    kit.timePasses(ofSeconds(1));
    assertThat(hintsForN2().replayed()).isEqualTo(1);
    assertThat(cartOn(n2)).containsExactly(Content.of(MILK));
  }

  private ActorRef<Store.Command> start(String name) {
    var store = StoreSettings.from(kit.config());
    var hints = HintsSettings.from(kit.config());
    return kit.spawn(HintedStore.create(kit.node(name), store, hints, /* health= */ false));
  }

  private List<Content> cartOn(ActorRef<Store.Command> node) {
    TestProbe<Store.GetReply> client = kit.probe();
    node.tell(new Store.Get("cart", ONE, client.ref()));
    return client.expectMessageClass(Store.Found.class).siblings().values();
  }

  private Hints.TargetFigures hintsForN2() {
    var node = kit.node("n1");
    var hints = node.discovery().peers(Hints.KEY).find(node.id()).orElseThrow();
    return kit.ask(hints, Hints.GetFigures::new).targets().getFirst();
  }
}
