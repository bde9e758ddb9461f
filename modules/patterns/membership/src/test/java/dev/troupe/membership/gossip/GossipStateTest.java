package dev.troupe.membership.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.Send;
import dev.troupe.membership.gossip.Gossip.Alive;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.Gossip.Probe;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the protocol state as plain Java. */
class GossipStateTest {

  private static final NodeId STRANGER = new NodeId("stranger");
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SUSPICION = Entries.settings("").suspicionTime();

  /** Returns an opening from a member whose view consists of these entries. */
  private static Exchange opening(Entry... entries) {
    return new Exchange(
        STRANGER, true, List.of(entries), List.of(View.EMPTY.range()), List.of(), List.of());
  }

  /** An opening of this one, without rumours. */
  private static Exchange opening(GossipState from) {
    return new Exchange(
        from.me().origin(), true, List.of(), List.of(from.view().range()), List.of(), List.of());
  }

  @Test
  void memberThatKnowsNoOtherCallsAContactInEveryRound() {
    var network = new Network(1);
    network.add(99, Entries.settings("contacts = [stranger, other], jitter = 0"), View.EMPTY);
    var called = new ArrayList<NodeId>();
    network.sent = send -> called.add(send.to());
    network.run(Duration.ofSeconds(5));
    assertThat(called).hasSize(10).contains(STRANGER);
  }

  // Merging

  @Test
  void versionsNeverGoBack() {
    var settings = Entries.settings("probe-interval = 1000d");
    for (int seed = 0; seed < 200; seed++) {
      var network = new Network(seed);
      var state = network.add(99, settings, View.EMPTY);
      Entry newest = Entries.up(1, 1, 1);
      for (int i = 0; i < 50; i++) {
        Entry next = Entries.any(1, network.random);
        boolean known = state.view().find(next.origin()).isPresent() || i > 0;
        network.say(99, opening(i == 0 ? newest : next));
        network.run(SUSPICION);
        newest = i == 0 || !known ? newest : newest.merge(next);
        var shown = state.view().find(newest.origin());
        assertThat(shown.isEmpty()).as("%s", newest).isEqualTo(newest.status().isGone());
        if (shown.isPresent()) {
          assertThat(shown).contains(newest);
        }
      }
    }
  }

  @Test
  void staleGossipDoesNotResurrectAMemberUntilItsTombstoneExpires() {
    var network = new Network(1);
    var state = network.add(99, Entries.settings("tombstone-ttl = 10m"), View.EMPTY);
    network.say(99, opening(Entries.up(1, 5, 3)));
    network.say(99, opening(Entries.down(1, 5, 2, 3, 4)));
    network.run(SUSPICION);
    assertThat(state.view().find(Entries.node(1))).isEmpty();

    network.run(Duration.ofMinutes(9));
    network.say(99, opening(Entries.up(1, 5, 7)));
    assertThat(state.view().find(Entries.node(1))).as("old word").isEmpty();
    network.run(Duration.ofMinutes(2));
    network.say(99, opening(Entries.up(1, 5, 7)));
    assertThat(state.view().find(Entries.node(1))).as("forgotten after its time").isPresent();
  }

  @Test
  void aMemberThatCameBackItselfIsNewerThanItsTombstone() {
    var network = new Network(1);
    var state = network.add(99, Entries.settings(""), View.EMPTY);
    network.say(99, opening(Entries.up(1, 5, 3)));
    network.say(99, opening(Entries.down(1, 5, 2, 3, 4)));
    network.run(SUSPICION);
    network.say(99, opening(Entries.up(1, 6, 1)));
    assertThat(state.view().find(Entries.node(1))).contains(Entries.up(1, 6, 1));
  }

  @Test
  void peerWithAStaleEntryReceivesTheNewerOne() {
    var network = new Network(1);
    network.add(99, Entries.settings(""), View.EMPTY);
    var told = new ArrayList<Entry>();
    network.sent =
        send -> {
          if (send.to().equals(STRANGER) && send.message() instanceof Exchange exchange) {
            told.addAll(exchange.entries());
          }
        };
    network.say(99, opening(Entries.up(1, 5, 3)));
    network.say(99, opening(Entries.down(1, 5, 2, 3, 4)));
    network.run(SUSPICION);
    told.clear();
    network.say(99, opening(Entries.up(1, 5, 4)));
    assertThat(told).as("the tombstone").contains(Entries.down(1, 5, 2, 3, 4));
  }

  @Test
  void restartedMemberWhoseClockWentBackRaisesItsIncarnation() {
    var network = new Network(1);
    var state = network.add(99, Entries.settings(""), View.EMPTY);
    network.say(99, opening(Entries.up(99, 1_000, 7)));
    assertThat(state.me().incarnation()).isEqualTo(1_001);
    assertThat(state.view().find(Entries.node(99))).contains(state.me());
  }

  @Test
  void theAccusedRaisesItsIncarnationSoThatNoAccusationStands() {
    var network = new Network(1);
    var state = network.add(99, Entries.settings(""), View.EMPTY);
    long before = state.me().incarnation();
    Entry accuser =
        Entries.up(1, 1, 1)
            .accusing(List.of(new Accusation(Entries.node(1), Entries.node(99), before)));
    network.say(99, opening(accuser));
    assertThat(state.me().incarnation()).isEqualTo(before + 1);
    assertThat(accuser.accuses(Entries.node(99), state.me().incarnation())).isFalse();
    network.say(99, opening(accuser));
    assertThat(state.me().incarnation()).as("once is enough").isEqualTo(before + 1);
  }

  @Test
  void maximumJoinPositionDoesNotOverflow() {
    var network = new Network(1);
    var state = network.add(99, Entries.settings("period = 100ms"), View.EMPTY);
    var greedy =
        new Entry(Entries.node(1), 1, 1, Status.UP, Long.MAX_VALUE, Profile.BLANK, List.of());
    network.say(99, opening(greedy));
    network.run(SECOND);
    assertThat(state.me().status()).isEqualTo(Status.UP);
    assertThat(state.me().joined()).isEqualTo(Long.MAX_VALUE);
  }

  // Failing

  private static Entry accuser(int number, long accused) {
    return Entries.up(number, 1, 1)
        .accusing(List.of(new Accusation(Entries.node(number), Entries.node(1), accused)));
  }

  /** Returns whether the observer marks n1 as failed. Its own accusations are withdrawn. */
  private static boolean failed(GossipState observer) {
    return observer.view().find(Entries.node(1)).isEmpty();
  }

  @Test
  void tooFewAccusersFailNoMember() {
    var network = new Network(1);
    var settings = Entries.settings("accusers = 3, suspicion-timeout = 5s, probe-interval = 10m");
    var observer = network.add(99, settings, Entries.view(10));
    network.say(99, opening(accuser(2, 1), accuser(3, 1)));
    network.run(Duration.ofSeconds(20));
    assertThat(failed(observer)).as("two").isFalse();
    assertThat(observer.suspects(network.now)).containsExactly(Entries.node(1));
    network.say(99, opening(accuser(4, 1)));
    network.run(Duration.ofSeconds(2)); // It pings the suspect three times.
    assertThat(failed(observer)).as("three").isTrue();
    assertThat(network.reported("member-failed")).isEqualTo(1);
  }

  @Test
  void theAccusedHasItsTimeToRefute() {
    var network = new Network(1);
    var settings = Entries.settings("accusers = 3, suspicion-timeout = 5s, probe-interval = 10m");
    var observer = network.add(99, settings, Entries.view(10));
    network.say(99, opening(accuser(2, 1), accuser(3, 1), accuser(4, 1)));
    network.run(Duration.ofSeconds(4));
    assertThat(failed(observer)).isFalse();
    network.say(99, opening(Entries.up(1, 2, 1)));
    network.run(Duration.ofSeconds(20));
    assertThat(failed(observer)).as("refuted").isFalse();
    assertThat(observer.suspects(network.now)).isEmpty();
  }

  @Test
  void accusationsFurtherApartThanTheWindowDoNotAddUp() {
    var network = new Network(1);
    var settings = Entries.settings("accusation-window = 30s, probe-interval = 10m");
    var observer = network.add(99, settings, Entries.view(10));
    network.say(99, opening(accuser(2, 1), accuser(3, 1)));
    network.run(Duration.ofSeconds(31));
    network.say(99, opening(accuser(4, 1)));
    network.run(Duration.ofSeconds(20));
    assertThat(failed(observer)).isFalse();
  }

  @Test
  void aWithdrawnAccusationDoesNotCount() {
    var network = new Network(1);
    var observer = network.add(99, Entries.settings("probe-interval = 10m"), Entries.view(10));
    network.say(99, opening(accuser(2, 1), accuser(3, 1)));
    network.say(99, opening(accuser(2, 1).accusing(List.of())));
    network.say(99, opening(accuser(4, 1)));
    network.run(Duration.ofSeconds(20));
    assertThat(failed(observer)).isFalse();
  }

  @Test
  void aMemberThatOnlyProxiesReachIsNotAccused() {
    var network = new Network(1);
    for (int i = 1; i <= 5; i++) {
      network.add(i, Entries.settings(""), Entries.view(5));
    }
    network.delivered =
        send ->
            !(send.to().equals(Entries.node(1)) && send.message().from().equals(Entries.node(2)))
                && !(send.to().equals(Entries.node(2))
                    && send.message().from().equals(Entries.node(1)));
    var proxied = new ArrayList<Send>();
    network.sent =
        send -> {
          if (send.message() instanceof Alive alive && !alive.from().equals(alive.target())) {
            proxied.add(send);
          }
        };
    network.run(Duration.ofSeconds(60));
    assertThat(proxied).as("word by proxies").hasSizeGreaterThan(5);
    assertThat(network.reported("member-suspected")).isZero();
  }

  @Test
  void pausedMemberAccusesNoPeer() {
    var network = new Network(1);
    var state = network.add(1, Entries.settings(""), Entries.view(5));
    for (int second = 0; second < 60; second += 10) {
      network.now += Duration.ofSeconds(10).toNanos(); // it wakes late, each time
      network.enact(state.wakeup(network.now, network.random));
    }
    assertThat(network.reported("member-suspected")).isZero();
    network.run(Duration.ofSeconds(10));
    assertThat(network.reported("member-suspected")).as("awake, it does").isPositive();
  }

  // Messages

  @Tag("slow")
  @Test
  void everyMessageKeepsToItsLimit() {
    for (int seed = 0; seed < 20; seed++) {
      var network = new Network(seed);
      var settings =
          Entries.settings("max-message-bytes = 1024, contacts = [n1], bytes-per-second = 100000");
      var largest = new int[1];
      network.sent = send -> largest[0] = Math.max(largest[0], Sizes.of(send.message()));
      network.add(1, settings, Entries.view(300));
      network.add(301, settings, View.EMPTY);
      network.run(Duration.ofSeconds(60));
      assertThat(largest[0]).isBetween(900, 1_024);
    }
  }

  @Test
  void aNewcomerLearnsAllInBoundedMessagesOldestMembersFirst() {
    var network = new Network(3);
    var settings =
        Entries.settings("max-message-bytes = 1024, contacts = [n1], bytes-per-second = 100000");
    List<Entry> entries = new ArrayList<>();
    for (int i = 1; i <= 300; i++) {
      entries.add(Entries.up(i, i, 1)); // lower numbers have older incarnations
    }
    network.add(1, settings, View.of(entries));
    var learned = new ArrayList<Long>();
    network.sent =
        send -> {
          if (send.to().equals(Entries.node(301)) && send.message() instanceof Exchange e) {
            e.entries().forEach(entry -> learned.add(entry.incarnation()));
          }
        };
    var newcomer = network.add(301, settings, View.EMPTY);
    for (int exchange = 0; exchange < 60; exchange++) {
      int before = newcomer.view().size();
      network.say(1, opening(newcomer));
      assertThat(newcomer.view().size()).as("progress").isGreaterThan(Math.min(before, 300));
    }
    assertThat(learned.get(0)).as("whose place is the last").isEqualTo(300);
    assertThat(learned.subList(1, 5)).isSorted().allMatch(incarnation -> incarnation < 20);
    assertThat(newcomer.view().range())
        .isEqualTo(network.states.get(Entries.node(1)).view().range());
    assertThat(newcomer.view().size()).isEqualTo(301);
  }

  @Tag("slow")
  @Test
  void noTenSecondsExceedTheBudget() {
    for (int seed = 0; seed < 5; seed++) {
      var network = new Network(seed);
      var settings =
          Entries.settings("bytes-per-second = 2048, max-message-bytes = 2048, contacts = [n1]");
      record Paid(long at, int bytes) {}
      Deque<Paid> window = new ArrayDeque<>();
      long[] sum = new long[2]; // of the window, and the most that it ever was
      network.sent =
          send -> {
            if (send.message().from().equals(Entries.node(1))) {
              window.add(new Paid(network.now, Sizes.of(send.message())));
              sum[0] += window.getLast().bytes();
              while (network.now - window.peek().at() > 10 * SECOND.toNanos()) {
                sum[0] -= window.poll().bytes();
              }
              sum[1] = Math.max(sum[0], sum[1]);
            }
          };
      for (int i = 1; i <= 30; i++) {
        network.add(i, settings, View.EMPTY);
      }
      for (int second = 0; second < 60; second++) {
        network.run(SECOND);
        for (GossipState state : List.copyOf(network.states.values())) {
          network.enact(state.describe(Profile.BLANK.withLoad(second), network.now));
        }
      }
      assertThat(sum[1]).isBetween(15_000L, 20_480L);
    }
  }

  @Test
  void trafficCountsWhatWasSentAndWhatTheBudgetWithheld() {
    var network = new Network(1);
    long[] sent = new long[2];
    network.sent =
        send -> {
          if (send.message().from().equals(Entries.node(1))) {
            sent[0]++;
            sent[1] += Sizes.of(send.message());
          }
        };
    var settings =
        Entries.settings("bytes-per-second = 1024, max-message-bytes = 1024, period = 50ms");
    var state = network.add(1, settings, Entries.view(300));
    network.run(Duration.ofSeconds(60));
    var traffic = state.traffic();
    assertThat(List.of(traffic.messages(), traffic.bytes())).containsExactly(sent[0], sent[1]);
    assertThat(traffic.withheld()).isPositive();
    assertThat(traffic.refused()).isEmpty();
  }

  // Comparing

  /** Returns two views that differ in this many members, in all possible ways. */
  private static List<View> differing(View both, int count, SplittableRandom random) {
    View one = both;
    View other = both;
    for (int i = 0; i < count; i++) {
      NodeId origin = both.get(random.nextInt(both.size())).origin();
      int number = Integer.parseInt(origin.name().substring(1));
      switch (random.nextInt(4)) {
        case 0 -> one = one.without(origin);
        case 1 -> other = other.without(origin);
        case 2 -> one = one.with(Entries.up(number, 1, 2));
        default -> other = other.with(Entries.up(number, 2, 1));
      }
    }
    return List.of(one, other);
  }

  @Test
  void twoExchangesFindEverythingThatDiffers() {
    var settings =
        Entries.settings(
            "retransmit-multiplier = 0, contacts = [x], probe-interval = 1h, max-message-bytes = 60000, bytes-per-second = 1000000");
    for (int seed = 0; seed < 150; seed++) {
      var network = new Network(seed);
      int size = new int[] {5, 40, 300, 2_000}[seed % 4];
      var views = differing(Entries.view(size), 1 + network.random.nextInt(20), network.random);
      var one = network.add(size + 1, settings, views.get(0).with(Entries.up(size + 1, 1, 1)));
      var other = network.add(size + 2, settings, views.get(1).with(Entries.up(size + 2, 1, 1)));
      for (int exchange = 0; exchange < 2; exchange++) {
        network.say(size + 2, opening(one));
      }
      assertThat(one.view().entries())
          .as("seed " + seed)
          .containsExactlyInAnyOrderElementsOf(other.view().entries());
    }
  }

  @Test
  void equalViewsExchangeOneMessage() {
    var settings = Entries.settings("retransmit-multiplier = 0");
    var network = new Network(1);
    var one = network.add(1, settings, Entries.view(1_000));
    network.add(2, settings, Entries.view(1_000));
    var answers = new ArrayList<Send>();
    network.sent = answers::add;
    network.say(2, opening(one));
    assertThat(answers).hasSize(1);
  }

  @Test
  void aProbeIsAnswered() {
    var network = new Network(1);
    network.add(1, Entries.settings(""), View.EMPTY);
    var answers = new ArrayList<Send>();
    network.sent = answers::add;
    network.say(1, new Probe(STRANGER, STRANGER, 7));
    assertThat(answers.getLast().message())
        .isEqualTo(new Alive(Entries.node(1), Entries.node(1), STRANGER, 7));
  }
}
