package com.example.protocols;

import static dev.troupe.replication.store.Level.ONE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.Bytes;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.trace.Trace;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.time.version.VersionVector;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The five protocols under Pekko's own {@code ActorTestKit} and {@code ManualTime}.
 *
 * <p>Give the kit {@code ManualTime.config()}, and create each node with {@code LiveNode.of}. The
 * node's clocks then follow {@code ManualTime}.
 *
 * <p>Unlike {@code ProtocolTestKit}, {@code ManualTime} jumps over the whole duration without
 * waiting for the actors. A failure detector takes such a jump for a pause of its own node, and
 * then suspects no peer. So move time in small steps: no longer than the interval for heartbeats,
 * and shorter than the probe timeout of 300 ms for gossip. Each step takes 100 ms of real time.
 */
class ManualTimeProtocolTest {

  private static final Heartbeat.Metadata METADATA = new Heartbeat.Metadata(0, "worker", "1.0");

  /**
   * A gossip member takes a jump beyond its probe timeout for its own pause, and accuses no one.
   */
  private static final Duration STEP = Duration.ofMillis(250);

  private static final Config SETTINGS =
      ConfigFactory.parseString(
              """
              # A graceful leave would wait for time that does not pass.
              pekko.coordinated-shutdown.run-by-actor-system-terminate = off
              pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
              pekko.actor.testkit.typed.single-expect-default = 20s

              troupe.heartbeat.nodes = [n1, n2]
              troupe.heartbeat.profiles.default { interval = 1s, jitter = 0, check-interval = 1s }
              troupe.gossip.contacts = [n1]
              troupe.store { nodes = [n1, n2], replication-factor = 2 }
              troupe.saga { shards = 1, owners.payments = n1 }
              """)
          .withFallback(ManualTime.config())
          .withFallback(PersistenceTestKitPlugin.config())
          .withFallback(PersistenceTestKitSnapshotPlugin.config());

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit = ActorTestKit.create(SETTINGS);

  private final ManualTime time = ManualTime.get(kit.system());
  private final Config config = kit.system().settings().config();

  @Test
  void heartbeatIsSentEverySecond() {
    TestProbe<Heartbeat.Command> n2 = probe("n2", Heartbeat.KEY);
    var n1 = startHeartbeats();

    for (int sequence = 1; sequence <= 10; sequence++) {
      assertThat(n2.expectMessageClass(Beat.class).sequence()).isEqualTo(sequence);
      phiOfN2(n1); // The reply shows that n1 has set its next timer.
      time.timePasses(ofSeconds(1));
    }
  }

  @Test
  void phiGrowsDuringSilence() {
    var n1 = startHeartbeats();
    n1.tell(new Beat(new NodeId("n2"), 1, 1, METADATA, Duration.ZERO, Optional.empty()));
    assertThat(phiOfN2(n1).orElseThrow()).isLessThan(0.1);

    advance(ofSeconds(10));
    assertThat(phiOfN2(n1).orElseThrow()).isGreaterThan(8);
  }

  @Test
  void gossipAddsAMemberAndRemovesItAfterItsCrash() {
    var n1 = startGossip("n1");
    startGossip("n2");
    var n3 = startGossip("n3");
    advanceUntil(() -> membersOf(n1) == 3 && membersOf(n3) == 3);

    kit.stop(n3);
    advanceUntil(() -> membersOf(n1) == 2);
  }

  @Test
  void hintIsDeliveredWhenItsReplicaReturns() {
    var n1 = startStore("n1");
    var n2 = startStore("n2");
    advance(ofSeconds(5)); // New replicas first copy from each other.
    kit.stop(n2);

    TestProbe<Store.PutReply> client = kit.createTestProbe();
    n1.tell(new Store.Put("cart", Bytes.of("milk"), VersionVector.EMPTY, ONE, client.ref()));
    advanceUntil(() -> hintsOfN1().targets().stream().anyMatch(it -> it.waiting() == 1));
    client.expectMessageClass(Store.Written.class);

    startStore("n2");
    advanceUntil(() -> hintsOfN1().targets().getFirst().replayed() == 1);
  }

  @Test
  void sagaResendsAnUnansweredRequestUnderTheSameKey() {
    TestProbe<Participant.Perform> payments = probe("n1", Participant.key("payments"));
    var order = SagaDefinition.named("order", 1).pivot(Step.of("payments", "charge")).build();
    var settings = SagaSettings.from(config);
    kit.spawn(SagaOrchestrator.create(node("n1"), settings, Definitions.of(order)));
    var orchestrator = find("n1", Saga.KEY); // It announces itself when it has recovered.
    var id = new RequestKey("web", 1);
    Saga.StartReply reply = ask(orchestrator, to -> new Saga.Start(id, "order", Facts.NONE, to));
    assertThat(reply).isInstanceOf(Saga.Started.class);
    var unanswered = payments.receiveMessage();

    advance(ofSeconds(5));
    var resent = payments.receiveMessage();
    assertThat(resent.key()).isEqualTo(unanswered.key());

    resent.replyTo().tell(new Participant.Done(resent.key(), Facts.NONE));
    TestProbe<Saga.GetReply> client = kit.createTestProbe();
    orchestrator.tell(new Saga.AwaitEnd(id, client.ref()));
    assertThat(client.expectMessageClass(Saga.Standing.class).status())
        .isEqualTo(SagaStatus.COMPLETED);
  }

  /** The nodes share the kit's actor system, and find each other through its receptionist. */
  private NodeContext node(String name) {
    return LiveNode.of(new NodeId(name), kit.system(), Trace.none());
  }

  /** Returns a probe that acts as a node, once the other nodes can find it. */
  private <M> TestProbe<M> probe(String name, ProtocolKey<M> protocol) {
    TestProbe<M> probe = kit.createTestProbe();
    node(name).discovery().announce(protocol, probe.ref());
    find(name, protocol);
    return probe;
  }

  private <M> ActorRef<M> find(String name, ProtocolKey<M> protocol) {
    var peers = node(name).discovery().peers(protocol);
    return kit.createTestProbe().awaitAssert(() -> peers.find(new NodeId(name)).orElseThrow());
  }

  /** An actor sets its next timer only after the last one has fired, so time moves in steps. */
  private void advance(Duration duration) {
    for (long step = 0; step < duration.dividedBy(STEP); step++) {
      time.timePasses(STEP);
    }
  }

  private void advanceUntil(BooleanSupplier condition) {
    for (long step = 0; !condition.getAsBoolean(); step++) {
      assertThat(STEP.multipliedBy(step)).as("manual time waited").isLessThan(ofSeconds(60));
      time.timePasses(STEP);
    }
  }

  private <M, R> R ask(ActorRef<M> actor, Function<ActorRef<R>, M> request) {
    TestProbe<R> client = kit.createTestProbe();
    actor.tell(request.apply(client.ref()));
    return client.receiveMessage();
  }

  private ActorRef<Heartbeat.Command> startHeartbeats() {
    return kit.spawn(
        HeartbeatKeeper.create(node("n1"), HeartbeatSettings.from(config), 1, METADATA));
  }

  private Optional<Double> phiOfN2(ActorRef<Heartbeat.Command> n1) {
    return ask(n1, (ActorRef<Heartbeat.Phi> replyTo) -> new Heartbeat.GetPhi("n2", replyTo)).phi();
  }

  private ActorRef<Gossip.Command> startGossip(String name) {
    return kit.spawn(GossipKeeper.create(node(name), GossipSettings.from(config), Profile.BLANK));
  }

  private int membersOf(ActorRef<Gossip.Command> member) {
    Gossip.Membership reply = ask(member, Gossip.GetMembership::new);
    return reply.members().size();
  }

  private ActorRef<Store.Command> startStore(String name) {
    var store = StoreSettings.from(config);
    var hints = HintsSettings.from(config);
    return kit.spawn(HintedStore.create(node(name), store, hints, /* health= */ false));
  }

  private Hints.Figures hintsOfN1() {
    return ask(find("n1", Hints.KEY), Hints.GetFigures::new);
  }
}
