package dev.troupe.membership.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** New members join a converged cluster, with the default budget. */
class JoinTest {

  private static final int MEMBERS = 120;

  private final GossipSettings settings = Entries.settings("contacts = [n1, n2]");
  private final Network network = new Network(5);

  private JoinTest members(int count) {
    View known = Entries.view(count);
    for (int i = 1; i <= count; i++) {
      network.add(i, settings, known);
    }
    return this;
  }

  private boolean agree() {
    Range range = network.states.firstEntry().getValue().view().range();
    return range.size() == network.states.size()
        && network.states.values().stream().allMatch(state -> state.view().range().equals(range));
  }

  private int secondsUntilAllAgree() {
    for (int seconds = 0; seconds < 120; seconds++) {
      if (agree()) {
        return seconds;
      }
      network.run(Duration.ofSeconds(1));
    }
    return 120;
  }

  /** Otherwise it would spend a minute of its budget on entries that all members have. */
  @Test
  void newMemberDoesNotSpreadEntriesThatAllHave() {
    members(MEMBERS);
    int[] told = {0};
    network.sent =
        send -> {
          if (send.message() instanceof Gossip.Exchange e
              && e.from().equals(Entries.node(MEMBERS + 1))) {
            told[0] += e.entries().size();
          }
        };
    network.start(MEMBERS + 1, settings, View.EMPTY, 2);
    assertThat(secondsUntilAllAgree()).isLessThan(10);
    network.run(Duration.ofSeconds(5));
    assertThat(told[0]).isLessThan(MEMBERS);
  }

  @Test
  void memberOfALargeClusterRemembersOnlySome() {
    assertThat(network.add(1, settings, Entries.view(MEMBERS)).remembered().members()).hasSize(32);
  }

  @Test
  void lateRecoveryRaisesIncarnationAndPositionAndItsMembersExpire() {
    var member = network.add(1, Entries.settings("tombstone-ttl = 10m"), View.EMPTY);
    network.run(Duration.ofSeconds(15));
    network.enact(member.recover(new Remembered(7, 4, List.of(Entries.node(9))), network.now));

    assertThat(member.view().entries()).singleElement().matches(it -> it.joined() == 5);
    assertThat(member.remembered()).isEqualTo(new Remembered(8, 5, List.of(Entries.node(9))));
    network.run(Duration.ofMinutes(11));
    assertThat(member.remembered().members()).isEmpty();
  }

  /** Their first exchanges may be with each other, which must not give them the first positions. */
  @Test
  void membersThatRestartTogetherJoinAfterAllThatStayed() {
    members(MEMBERS);
    List<NodeId> restarted = new ArrayList<>();
    for (int i = 1; i <= 20; i++) {
      network.start(i + 1, settings, View.EMPTY, 2); // one of two contacts among them
      restarted.add(Entries.node(i + 1));
    }
    network.delivered =
        send -> restarted.contains(send.to()) == restarted.contains(send.message().from());
    network.run(Duration.ofSeconds(2));
    network.delivered = send -> true;
    assertThat(secondsUntilAllAgree()).isLessThan(20);
    View view = network.states.get(Entries.node(1)).view();
    List<Long> places = new ArrayList<>();
    for (int i = 1; i <= 20; i++) {
      places.add(view.find(Entries.node(i + 1)).orElseThrow().joined());
    }
    assertThat(places).allMatch(place -> place > MEMBERS / 2);
  }
}
