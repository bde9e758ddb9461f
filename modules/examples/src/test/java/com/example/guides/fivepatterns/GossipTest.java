package com.example.guides.fivepatterns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.View;
import dev.troupe.testkit.ProtocolTestKit;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GossipTest {

  @Test
  void changeSpreadsAndCrashedMemberIsRemoved() {
    try (var kit = ProtocolTestKit.create("troupe.gossip.contacts = [n1]")) {
      var settings = GossipSettings.from(kit.config());
      kit.spawn(GossipKeeper.create(kit.node("n1"), settings, Profile.BLANK));
      var n2 = kit.spawn(GossipKeeper.create(kit.node("n2"), settings, Profile.BLANK));
      var n3 = kit.spawn(GossipKeeper.create(kit.node("n3"), settings, Profile.BLANK));
      kit.timePasses(Duration.ofSeconds(30));

      n3.tell(new Gossip.Describe(Profile.BLANK.withLoad(80)));
      kit.timePasses(Duration.ofSeconds(1));
      View before = kit.ask(n2, Gossip.GetMembership::new).members();
      assertThat(before.find(new NodeId("n3")).orElseThrow().profile().load()).isEqualTo(80);

      kit.stop(n3);
      kit.timePasses(Duration.ofSeconds(15));
      View after = kit.ask(n2, Gossip.GetMembership::new).members();
      assertThat(after.find(new NodeId("n3"))).isEmpty();
    }
  }
}
