package dev.troupe.membership.gossip;

import static dev.troupe.membership.gossip.Entries.node;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.membership.gossip.Effect.Send;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.Gossip.Probe;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Probes, suspicions and verdicts in a small cluster. */
class FailureDetectorTest {
  private final Network network = new Network(1);

  private GossipState firstOf(int size, String overrides) {
    for (int i = 1; i <= size; i++) {
      network.add(i, Entries.settings(overrides), Entries.view(size));
    }
    return network.states.get(node(1));
  }

  private void deliverToFirst(Entry entry) {
    network.say(1, new Exchange(node(99), false, List.of(entry), List.of(), List.of(), List.of()));
  }

  private static Entry accusationOfSecond(int accuser) {
    return Entries.up(accuser, 1, 1).accusing(List.of(new Accusation(node(accuser), node(2), 1)));
  }

  @Test
  void idleMemberSendsOneProbePerInterval() {
    firstOf(5, "probe-interval = 10s");
    List<Send> sent = new ArrayList<>();
    network.sent = sent::add;

    network.run(ofMinutes(1));

    assertThat(sent)
        .filteredOn(it -> it.message() instanceof Probe probe && probe.from().equals(node(1)))
        .hasSize(6);
  }

  @Test
  void memberIsShownAsSuspectedOnlyOnceASecondOneAccusesIt() {
    GossipState first = firstOf(5, "");
    network.delivered = it -> it.to().equals(node(1));

    deliverToFirst(accusationOfSecond(3));
    assertThat(first.suspects(network.now)).isEmpty();

    deliverToFirst(accusationOfSecond(4));
    assertThat(first.suspects(network.now)).containsExactly(node(2));
  }

  @Test
  void deadMembersStaySuspectedWhileTooFewAccusersAreLeft() {
    GossipState first = firstOf(6, "");
    network.states.tailMap(node(3)).clear();
    network.run(ofSeconds(10));

    for (int i = 0; i < 300; i++) {
      network.run(ofMillis(500));
      assertThat(first.suspects(network.now)).containsExactly(node(3), node(4), node(5), node(6));
    }
  }

  @Test
  void verdictOfAnotherMemberIsForwardedAndRefuted() {
    GossipState first = firstOf(5, "");
    List<Entry> gone = new ArrayList<>();
    network.observer =
        (member, effect) -> {
          if (effect instanceof Effect.Tell(var entry) && entry.status().isGone()) {
            gone.add(entry);
          }
        };

    deliverToFirst(Entries.down(2, 1, 3, 4, 5));
    network.run(ofSeconds(20));

    assertThat(gone).isEmpty();
    assertThat(first.view().find(node(2)).orElseThrow().incarnation()).isEqualTo(2);
  }

  @Test
  void verdictOfAnotherMemberIsConfirmedAfterTheSuspicionTimeout() {
    GossipState first = firstOf(5, "probe-interval = 1h");
    network.states.remove(node(2));

    deliverToFirst(Entries.down(2, 1, 3, 4, 5));
    network.run(ofMillis(4_900));
    assertThat(first.suspects(network.now)).containsExactly(node(2));

    network.run(ofMillis(200));
    assertThat(first.view().find(node(2))).isEmpty();
  }

  /**
   * Stops n2, and returns the seconds until all have removed it if its port refuses connections.
   */
  private double secondsUntilKilledMemberIsRemoved() {
    network.states.remove(node(2));
    Deque<Runnable> refusals = new ArrayDeque<>();
    network.observer =
        (member, effect) -> {
          if (effect instanceof Effect.CheckConnection(var suspect)) {
            refusals.add(
                () ->
                    network.enact(
                        network.states.get(member).connectionRefused(suspect, network.now)));
          }
        };
    long killedAt = network.now;
    while (network.states.values().stream().anyMatch(it -> it.view().size() == 5)) {
      assertThat(network.now - killedAt).isLessThan(ofMinutes(1).toNanos());
      network.run(ofMillis(10));
      while (!refusals.isEmpty()) {
        refusals.poll().run();
      }
    }
    return (network.now - killedAt) / 1e9;
  }

  @Test
  void memberThatRefusesConnectionsIsRemovedBeforeTheSuspicionTimeout() {
    firstOf(5, "");
    network.run(ofSeconds(10));

    assertThat(secondsUntilKilledMemberIsRemoved()).isBetween(1.2, 4.0);
  }

  @Test
  void refusedConnectionDoesNotRemoveAMemberThatStillResponds() {
    firstOf(5, "");
    network.run(ofSeconds(10));
    List<Effect> effects = new ArrayList<>();
    network.states.forEach(
        (id, state) -> {
          if (!id.equals(node(2))) {
            effects.addAll(state.connectionRefused(Entries.up(2, 1, 1), network.now));
          }
        });
    network.enact(effects);

    network.run(ofSeconds(20));

    assertThat(network.reported("member-suspected")).isEqualTo(4);
    assertThat(network.reported("member-failed")).isZero();
  }

  @Test
  void refusedConnectionSaysNothingAboutALaterIncarnation() {
    GossipState first = firstOf(5, "");
    network.run(ofSeconds(10));
    deliverToFirst(Entries.up(2, 9, 1));

    first.connectionRefused(Entries.up(2, 1, 1), network.now);

    assertThat(first.suspects(network.now)).isEmpty();
  }

  @Test
  void suspectThatAllMembersPingRespondsToAllAndStillGossips() {
    GossipState first = firstOf(5, "");
    deliverToFirst(Entries.down(1, 1, 3, 4, 5));
    List<Send> sent = new ArrayList<>();
    network.sent = sent::add;

    for (int millis = 0; millis < 2_000; millis++) {
      var pinger = node(100 + millis);
      network.say(1, new Probe(pinger, pinger, Verdicts.PING_NUMBER));
      if (millis >= 100) {
        network.run(ofMillis(1));
      }
    }

    assertThat(sent)
        .filteredOn(
            it -> it.message() instanceof Gossip.Alive && !network.states.containsKey(it.to()))
        .hasSize(2_000);
    assertThat(network.states.values())
        .allMatch(it -> it.view().find(node(1)).orElseThrow().equals(first.me()));
  }

  @Test
  void memberThatWasPausedReadsItsMailBeforeItConfirmsAVerdict() {
    GossipState first = firstOf(5, "probe-interval = 1h");
    network.delivered = it -> it.message().from().equals(node(99));
    deliverToFirst(Entries.down(2, 1, 3, 4, 5));
    network.run(ofMillis(1));

    network.now += ofSeconds(10).toNanos();
    network.enact(first.wakeup(network.now, network.random));

    assertThat(first.view().find(node(2))).isPresent();
  }
}
