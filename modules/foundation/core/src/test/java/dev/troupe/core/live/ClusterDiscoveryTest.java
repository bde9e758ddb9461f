package dev.troupe.core.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ClusterDiscoveryTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final NodeId NODE = new NodeId("node-1");

  @AfterAll
  static void end() {
    KIT.shutdownTestKit();
  }

  private static void awaitListing(TestProbe<Receptionist.Listing> probe, boolean isListed) {
    var key = ServiceKey.create(String.class, "talk@node-1");
    while (probe.receiveMessage().getAllServiceInstances(key).isEmpty() == isListed) {
      // The next one may tell it.
    }
  }

  /** Other cluster members remove the registrations of a node that was down. */
  @Test
  void liveActorIsRegisteredAgainAfterItsRegistrationIsLost() {
    var discovery = new ClusterDiscovery(KIT.system(), NODE);
    var protocol = new ProtocolKey<>("talk", String.class);
    TestProbe<String> talker = KIT.createTestProbe();
    discovery.announce(protocol, talker.getRef());
    discovery.announce(protocol, talker.getRef());
    var key = ServiceKey.create(String.class, "talk@node-1");
    TestProbe<Receptionist.Listing> list = KIT.createTestProbe();
    KIT.system().receptionist().tell(Receptionist.subscribe(key, list.getRef()));
    awaitListing(list, true);
    KIT.system().receptionist().tell(Receptionist.deregister(key, talker.getRef()));
    awaitListing(list, false);
    awaitListing(list, true);
    var peers = discovery.peers(protocol);
    list.awaitAssert(
        () -> {
          assertThat(peers.find(NODE)).isEqualTo(Optional.of(talker.getRef()));
          return null;
        });
    talker.stop();
    awaitListing(list, false);
    list.expectNoMessage();
  }

  /** A listing without the actor can overtake its Terminated. With many actors, that happens. */
  @Test
  void stoppedActorIsNotRegisteredAgain() {
    var discovery = new ClusterDiscovery(KIT.system(), new NodeId("node-2"));
    var key = ServiceKey.create(String.class, "talk@node-2");
    TestProbe<Receptionist.Listing> list = KIT.createTestProbe();
    KIT.system().receptionist().tell(Receptionist.subscribe(key, list.getRef()));
    assertThat(list.receiveMessage().getAllServiceInstances(key)).isEmpty();
    for (int i = 0; i < 300; i++) {
      TestProbe<String> talker = KIT.createTestProbe();
      discovery.announce(new ProtocolKey<>("talk", String.class), talker.getRef());
      assertThat(list.receiveMessage().getAllServiceInstances(key)).containsOnly(talker.getRef());
      talker.stop();
      assertThat(list.receiveMessage().getAllServiceInstances(key)).isEmpty();
    }
  }

  private static TestProbe<Integer> registered(String key) {
    TestProbe<Integer> peer = KIT.createTestProbe();
    TestProbe<Receptionist.Registered> done = KIT.createTestProbe();
    KIT.system()
        .receptionist()
        .tell(Receptionist.register(ServiceKey.create(Integer.class, key), peer.ref(), done.ref()));
    done.receiveMessage();
    return peer;
  }

  @Test
  void firstMessagesWaitForTheLookupAndKeepTheirOrder() {
    var peer = registered("count@node-3");
    var peers =
        new ClusterDiscovery(KIT.system(), NODE).peers(new ProtocolKey<>("count", Integer.class));
    var sent = IntStream.range(0, 500).boxed().toList();

    sent.forEach(it -> peers.tell(new NodeId("node-3"), it));

    assertThat(peer.receiveSeveralMessages(sent.size())).isEqualTo(sent);
  }

  @Test
  void messageIsDroppedIfTheLookupFindsNoActor() {
    var peers =
        new ClusterDiscovery(KIT.system(), NODE).peers(new ProtocolKey<>("count", Integer.class));
    var late = new NodeId("node-4");
    peers.tell(late, 1);

    var peer = registered("count@node-4");
    peer.awaitAssert(() -> peers.find(late).orElseThrow());
    peers.tell(late, 2);

    peer.expectMessage(2);
  }
}
