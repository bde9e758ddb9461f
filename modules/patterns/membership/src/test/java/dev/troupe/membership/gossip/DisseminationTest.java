package dev.troupe.membership.gossip;

import static dev.troupe.membership.gossip.Entries.node;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When five members exchange gossip, with the default settings. */
class DisseminationTest {
  private final List<Effect.Send> sent = new ArrayList<>();

  private Network idleCluster(int seed) {
    var network = new Network(seed);
    for (int i = 1; i <= 5; i++) {
      network.add(i, Entries.settings(""), Entries.view(5));
    }
    network.run(ofSeconds(20));
    network.sent = sent::add;
    return network;
  }

  private static void publish(Network network, int member, int load) {
    GossipState state = network.states.get(node(member));
    network.enact(state.describe(Profile.BLANK.withLoad(load), network.now));
  }

  @Test
  void updateDoesNotWaitForTheNextRound() {
    int complete = 0;
    for (int seed = 0; seed < 100; seed++) {
      Network network = idleCluster(seed);
      publish(network, 1, 7);
      network.run(ofMillis(1));
      Range origin = network.states.get(node(1)).view().range();
      if (network.states.values().stream().allMatch(it -> it.view().range().equals(origin))) {
        complete++;
      }
    }
    assertThat(complete).as("of 100 updates, those that all have after 1 ms").isGreaterThan(95);
  }

  @Test
  void idleMemberSendsOneExchangeOneProbeAndOneReplyPerSecond() {
    idleCluster(1).run(ofSeconds(100));

    assertThat(sent.size() / 5.0 / 100).isBetween(2.9, 3.1);
  }

  @Test
  void burstOfUpdatesIsPushedInFewMessages() {
    Network network = idleCluster(1);
    for (int load = 1; load <= 100; load++) {
      publish(network, 1, load);
      network.run(ofMillis(1));
    }
    network.run(ofMillis(100));

    assertThat(sent).hasSizeLessThan(100);
    assertThat(network.states.values())
        .allMatch(it -> it.view().find(node(1)).orElseThrow().profile().load() == 100);
  }
}
