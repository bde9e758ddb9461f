package com.example.protocols;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Status;
import dev.troupe.membership.gossip.View;
import dev.troupe.testkit.ProtocolTestKit;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gossip dissemination by example. Three members run on manual time, and join through n1. */
class GossipProtocolTest {

  private static final NodeId N3 = new NodeId("n3");

  @AutoClose
  private final ProtocolTestKit kit = ProtocolTestKit.create("troupe.gossip.contacts = [n1]");

  private final ActorRef<Gossip.Command> n1 = start("n1");
  private final ActorRef<Gossip.Command> n2 = start("n2");
  private final ActorRef<Gossip.Command> n3 = start("n3");
  private final TestProbe<Gossip.Event> subscriber = kit.probe();

  @BeforeEach
  void join() {
    kit.timePasses(ofSeconds(30));
    for (var member : List.of(n1, n2, n3)) {
      assertThat(viewOf(member).entries()).hasSize(3).allMatch(it -> it.status() == Status.UP);
    }
    n1.tell(new Gossip.Subscribe(subscriber.ref()));
    assertThat(subscriber.expectMessageClass(Gossip.Membership.class).members().size())
        .isEqualTo(3);
  }

  @Test
  void changedProfileReachesEveryMember() {
    n3.tell(new Gossip.Describe(Profile.BLANK.withLoad(80)));
    kit.timePasses(ofSeconds(5));

    for (var member : List.of(n1, n2, n3)) {
      assertThat(viewOf(member).find(N3).orElseThrow().profile().load()).isEqualTo(80);
    }
    assertThat(nextChangeOfN3(it -> it.profile().load() == 80).status()).isEqualTo(Status.UP);
  }

  @Test
  void leavingMemberIsRemovedAsLeft() {
    n3.tell(new Gossip.Leave(kit.<Gossip.Gone>probe().ref()));
    kit.timePasses(ofSeconds(30));

    assertThat(viewOf(n1).find(N3)).isEmpty();
    assertThat(viewOf(n2).find(N3)).isEmpty();
    assertThat(viewOf(n3).find(N3).filter(it -> it.status() != Status.LEFT)).isEmpty();
    assertThat(nextChangeOfN3(it -> it.status().isGone()).status()).isEqualTo(Status.LEFT);
  }

  @Test
  void crashedMemberIsRemovedAsDown() {
    kit.stop(n3);
    kit.timePasses(ofSeconds(30));

    assertThat(viewOf(n1).find(N3)).isEmpty();
    assertThat(viewOf(n2).find(N3)).isEmpty();
    assertThat(nextChangeOfN3(it -> it.status().isGone()).status()).isEqualTo(Status.DOWN);
  }

  private ActorRef<Gossip.Command> start(String name) {
    var settings = GossipSettings.from(kit.config());
    return kit.spawn(GossipKeeper.create(kit.node(name), settings, Profile.BLANK));
  }

  private View viewOf(ActorRef<Gossip.Command> member) {
    return kit.ask(member, Gossip.GetMembership::new).members();
  }

  /** Skips the subscriber's events up to the first matching entry of n3, and returns that entry. */
  private Entry nextChangeOfN3(Predicate<Entry> condition) {
    Entry entry = subscriber.expectMessageClass(Gossip.Changed.class).entry();
    return entry.origin().equals(N3) && condition.test(entry) ? entry : nextChangeOfN3(condition);
  }
}
