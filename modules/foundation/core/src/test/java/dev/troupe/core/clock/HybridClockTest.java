package dev.troupe.core.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.TestNode;
import dev.troupe.core.node.WallClock;
import dev.troupe.time.hybrid.HybridTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

class HybridClockTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          PersistenceTestKitPlugin.getInstance()
              .config()
              .withFallback(PersistenceTestKitSnapshotPlugin.config())
              .withFallback(ConfigFactory.load()));

  private static final ClockSettings SETTINGS =
      new ClockSettings(Duration.ofMillis(500), Duration.ofMillis(20));

  private volatile InstantSource trueTime = InstantSource.system();
  private volatile Duration off = Duration.ZERO;
  private final TestNode machine;

  private final NodeContext node =
      new Delegated() {
        @Override
        public NodeContext node() {
          return machine;
        }

        @Override
        public WallClock wall() {
          return () -> trueTime.instant().plus(off);
        }
      };

  HybridClockTest(TestInfo test) {
    machine =
        new TestNode(test.getTestMethod().orElseThrow().getName(), new TestNode.Directory(), 1);
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static Behavior<ActorRef<HybridTime>> telling(HybridClock clock) {
    return Behaviors.receiveMessage(
        asker -> {
          asker.tell(clock.now());
          return Behaviors.same();
        });
  }

  private HybridTime afterAStart() {
    return afterAStart(SETTINGS, clock -> {});
  }

  private HybridTime afterAStart(ClockSettings settings, Consumer<HybridClock> meanwhile) {
    var probe = KIT.<HybridTime>createTestProbe();
    var actor =
        KIT.spawn(
            HybridClock.keeping(
                node,
                settings,
                clock -> {
                  meanwhile.accept(clock);
                  return telling(clock);
                }));
    actor.tell(probe.getRef());
    var time = probe.receiveMessage(Duration.ofSeconds(10));
    KIT.stop(actor);
    return time;
  }

  /** The system clock was an hour fast, and is correct after the restart. */
  @Tag("slow")
  @Test
  void noTimestampIsReusedAfterARestart() {
    off = Duration.ofHours(1);
    var before = afterAStart();
    off = Duration.ZERO;
    assertThat(afterAStart()).isGreaterThan(before);
  }

  /** Other clocks were ahead within the allowed offset, and their timestamps were adopted. */
  @Tag("slow")
  @Test
  void timestampsAfterARestartAreLaterThanAllReceivedOnes() {
    trueTime = InstantSource.fixed(Instant.now()); // a slow start must not use up their lead
    var wide = new ClockSettings(Duration.ofMillis(2_300), Duration.ofMillis(20));
    var ahead = sentAt(Duration.ofMillis(2_200), 2);
    var before = afterAStart(wide, clock -> clock.hear(ahead));
    assertThat(before).isGreaterThan(ahead.time());
    assertThat(afterAStart(wide, clock -> {})).isGreaterThan(before);
  }

  @Test
  void timestampTooFarAheadIsNotAdopted() {
    var clock = new HybridClock(node, SETTINGS.maxOffset());
    var soon = sentAt(Duration.ofMillis(400), 2);
    assertThat(clock.hear(soon)).isTrue();
    assertThat(clock.now()).isGreaterThan(soon.time());
    clock.check();
    var tomorrow = sentAt(Duration.ofDays(1), 3);
    assertThat(clock.hear(tomorrow)).isFalse();
    assertThat(clock.now()).isLessThan(tomorrow.time());
    assertThat(clock.skew()).isGreaterThan(Duration.ofHours(23));
    clock.check();
    assertThat(machine.traced()).contains("clock-skew", "clock-refused");
  }

  /** If one other clock disagrees, that one is wrong. If most do, this one is. */
  @Test
  void clockBehindMostOthersIsWrong() {
    var clock = new HybridClock(node, SETTINGS.maxOffset());
    clock.hear(sentAt(Duration.ZERO, 2));
    clock.hear(sentAt(Duration.ofMinutes(1), 3));
    clock.check();
    for (int second = 0; second < 2; second++) {
      assertThatCode(clock::check).doesNotThrowAnyException(); // not at once
      clock.hear(sentAt(Duration.ZERO, 2));
      clock.hear(sentAt(Duration.ofMinutes(1), 3));
      clock.hear(sentAt(Duration.ofMinutes(1), 4));
    }
    assertThatThrownBy(clock::check).hasMessageContaining("synchronize the clock");
  }

  /** It cannot detect this itself, because the messages might have taken a minute. */
  @Test
  void clockAheadOfMostOthersIsNotified() {
    var fast = new HybridClock(node, SETTINGS.maxOffset());
    for (int other = 2; other < 5; other++) {
      fast.hear(sentAt(Duration.ofMinutes(-1), other));
    }
    fast.check();
    for (int second = 0; second < 2; second++) {
      fast.check();
      for (String name : List.of("n2", "n3")) {
        var right = new HybridClock(behind(name), SETTINGS.maxOffset());
        right.hear(fast.stamp());
        fast.hear(right.stamp());
      }
    }
    assertThatThrownBy(fast::check).hasMessageContaining("synchronize the clock");
  }

  /** Each clock that is ahead is notified in turn. */
  @Test
  void twoClocksThatAreAheadAreBothNotified() {
    var right = new HybridClock(node, SETTINGS.maxOffset());
    right.hear(sentAt(Duration.ofMinutes(1), 7));
    right.hear(sentAt(Duration.ofMinutes(1), 8));
    assertThat(List.of(right.stamp().fast(), right.stamp().fast())).containsExactlyInAnyOrder(7, 8);
    right.hear(sentAt(Duration.ZERO, 7));
    assertThat(List.of(right.stamp().fast(), right.stamp().fast())).containsOnly(8);
  }

  /** The sender's system clock was corrected, but its hybrid time is still ahead. */
  @Test
  void rejectedTimestampsAreTraced() {
    var clock = new HybridClock(node, SETTINGS.maxOffset());
    var ahead = HybridTime.first(Instant.now().plusSeconds(3600));
    clock.hear(new ClockStamp(ahead, 2, Instant.now().toEpochMilli(), 0, 0));
    clock.check();
    assertThat(machine.traced()).contains("clock-refused");
  }

  /** An actor that is restarted or keeps running must not use it. */
  @Test
  void wrongClockIssuesNoTimestamps() {
    var clock = new HybridClock(node, SETTINGS.maxOffset());
    clock.end();
    assertThatThrownBy(clock::now).hasMessageContaining("wrong");
    assertThat(clock.stamp().time())
        .isGreaterThan(HybridTime.ZERO); // remote messages are still stamped
  }

  /** Another machine, whose clock is a minute behind. */
  private NodeContext behind(String name) {
    var other = new TestNode(name, new TestNode.Directory(), 1);
    return new Delegated() {
      @Override
      public NodeContext node() {
        return other;
      }

      @Override
      public WallClock wall() {
        return () -> Instant.now().minusSeconds(60);
      }
    };
  }

  private ClockStamp sentAt(Duration ahead, int origin) {
    Instant wall = trueTime.instant().plus(ahead);
    return new ClockStamp(HybridTime.first(wall), origin, wall.toEpochMilli(), 0, 0);
  }

  @Tag("slow")
  @Test
  void commitWaitEndsSoonAfterAClockThatWasSetBackIsCorrected() throws Exception {
    var clock = new BoundedClock(KIT.system(), node, SETTINGS::maxError);
    Instant timestamp = clock.now().latest();
    off = Duration.ofDays(-365);
    var passed = clock.passed(timestamp).toCompletableFuture();
    assertThat(passed).isNotDone();

    off = Duration.ZERO;

    assertThat(passed.get(10, TimeUnit.SECONDS)).isEqualTo(timestamp);
  }

  @Test
  void timestampHasPassedOnlyWhenItHasOnEveryClock() throws Exception {
    var clock = new BoundedClock(KIT.system(), node, SETTINGS::maxError);
    Instant date = clock.now().latest();
    clock.passed(date).toCompletableFuture().get(10, TimeUnit.SECONDS);
    assertThat(clock.now().earliest()).isAfter(date);
  }
}
