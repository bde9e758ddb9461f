package dev.troupe.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ProtocolTestKitTest {
  @AutoClose private final ProtocolTestKit kit = ProtocolTestKit.create();

  @Test
  void gossipRemembersMembersWithinOneKitOnly() {
    assertThat(membersAfterStartingTwo(kit, "[n1]")).isEqualTo(2);
    assertThat(membersAfterStartingTwo(kit, "[]")).isEqualTo(2);

    try (var fresh = ProtocolTestKit.create()) {
      assertThat(membersAfterStartingTwo(fresh, "[]")).isEqualTo(1);
    }
  }

  private static int membersAfterStartingTwo(ProtocolTestKit kit, String contacts) {
    var settings =
        GossipSettings.from(
            ConfigFactory.parseString("troupe.gossip.contacts = " + contacts)
                .withFallback(kit.config()));
    var n1 = kit.spawn(GossipKeeper.persistent(kit.node("n1"), settings, Profile.BLANK));
    var n2 = kit.spawn(GossipKeeper.persistent(kit.node("n2"), settings, Profile.BLANK));
    kit.timePasses(ofSeconds(15));
    Gossip.Membership view = kit.ask(n1, Gossip.GetMembership::new);
    kit.stop(n1);
    kit.stop(n2);
    return view.members().size();
  }

  @Test
  void messagesOfATimerAreHandledBeforeTimeMovesOn() {
    var clock = kit.node("n1").monotonic();
    List<Duration> ended = new CopyOnWriteArrayList<>();
    var countdown =
        kit.spawn(
            Behaviors.<Integer>receive(
                (context, remaining) -> {
                  if (remaining > 0) {
                    context.getSelf().tell(remaining - 1);
                  } else {
                    ended.add(Duration.ofNanos(clock.nanos()));
                  }
                  return Behaviors.same();
                }));
    var system = kit.system();
    var timer =
        system
            .scheduler()
            .scheduleAtFixedRate(
                ofSeconds(1), ofSeconds(2), () -> countdown.tell(200), system.executionContext());

    kit.timePasses(ofSeconds(5));
    timer.cancel();
    kit.timePasses(ofSeconds(5));

    assertThat(ended).containsExactly(ofSeconds(1), ofSeconds(3), ofSeconds(5));
  }

  @Test
  void wallClockMovesOnlyForwardAndByTheGivenTime() {
    var clock = kit.node("n1").wall();
    var start = clock.now();

    kit.timePasses(Duration.ofDays(3));

    assertThatThrownBy(() -> kit.timePasses(ofSeconds(-1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(clock.now()).isEqualTo(start.plus(Duration.ofDays(3)));
  }

  @Test
  void restartedNodeHasOtherRandomNumbers() {
    long first = kit.node("n1").random("keys").nextLong();
    assertThat(kit.node("n1").random("keys").nextLong()).isNotEqualTo(first);
  }

  @Test
  void blockedTaskFailsTheWait() {
    try (var impatient =
        ProtocolTestKit.create("pekko.actor.testkit.typed.single-expect-default = 50ms")) {
      var gate = new Semaphore(0);
      impatient.system().executionContext().execute(gate::acquireUninterruptibly);

      assertThatThrownBy(() -> impatient.timePasses(ofSeconds(1)))
          .hasMessageContaining("still busy after 50 ms");
      gate.release();
    }
  }
}
