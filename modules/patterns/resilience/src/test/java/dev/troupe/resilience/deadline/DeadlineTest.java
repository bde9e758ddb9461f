package dev.troupe.resilience.deadline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class DeadlineTest {

  private static final ProtocolKey<Work> KEY = new ProtocolKey<>("work", Work.class);

  private record Work(Deadline deadline) implements Timed, Wire {}

  private final List<Duration> left = new ArrayList<>();
  private int untimed;

  private Behavior<Work> working(NodeContext node) {
    return Behaviors.setup(
        context -> {
          node.discovery().announce(KEY, context.getSelf());
          return LateMessages.dropped(
              node,
              Work.class,
              Behaviors.receiveMessage(
                  work -> {
                    if (work.deadline() == null) {
                      untimed++; // of an older version
                    } else {
                      left.add(work.deadline().left());
                    }
                    return Behaviors.same();
                  }));
        });
  }

  /** Each node measures the remaining time on its own clock, from the message's arrival. */
  @Test
  void deadlinePropagatesAndLateMessagesAreDropped() {
    try (var sim = Simulation.seeded(4).nodes(2, this::working).start()) {
      var first = sim.node("n1");
      Peers<Work> others = first.discovery().peers(KEY);
      others.find(new NodeId("n2"));
      sim.runFor(Duration.ofSeconds(9));
      send(first, others, Duration.ofSeconds(3));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(left).hasSize(1);
      assertThat(left.getFirst()).isBetween(Duration.ofMillis(2_900), Duration.ofSeconds(3));
      sim.node("n2").slowCpu(Duration.ofSeconds(1)); // so that they queue up
      send(first, others, Duration.ofMillis(900));
      send(first, others, Duration.ofSeconds(30));
      sim.runFor(Duration.ofSeconds(9));
      assertThat(left).hasSize(2);
      sim.node("n2").slowCpu(Duration.ZERO);
      first.call("send", system -> others.tell(new NodeId("n2"), new Work(null)));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(untimed).isEqualTo(1);
      assertThat(sim.events()).anyMatch(event -> event.what().equals("late-dropped"));
    }
  }

  private static void send(SimulatedNode from, Peers<Work> others, Duration time) {
    from.call("send", system -> others.tell(new NodeId("n2"), new Work(Deadline.in(system, time))));
  }

  @Test
  void headersAreReadAsTheyAreWritten() {
    var clock = new AtomicLong();
    var random = new SplittableRandom(9);
    for (int i = 0; i < 10_000; i++) {
      var time = Duration.ofMillis(random.nextLong(1L << random.nextInt(1, 45)));
      var written = Deadline.in(clock::get, time).header();
      assertThat(written).matches("\\d{1,8}[mS]");
      var read = DeadlineCodec.parse(written);
      assertThat(read).isLessThanOrEqualTo(time);
      if (time.toMillis() < 100_000_000) {
        assertThat(read).isEqualTo(time);
      }
    }
    assertThat(DeadlineCodec.parse("2H")).isEqualTo(Duration.ofHours(2));
    assertThat(DeadlineCodec.parse(" 99999999H ")).isEqualTo(Duration.ofHours(99_999_999));
    assertThat(DeadlineCodec.parse("7u")).isEqualTo(Duration.ofNanos(7_000));
  }

  @Test
  void malformedHeaderIsRejected() {
    for (String bad : List.of("", "5", "5s", "-5m", "5.0S", "123456789m", "m", "5 m", "５m")) {
      assertThatThrownBy(() -> DeadlineCodec.parse(bad))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("such as 1500m");
    }
  }

  @Test
  void derivedDeadlineIsNeverLater() {
    var clock = new AtomicLong();
    var deadline = Deadline.in(clock::get, Duration.ofSeconds(10));
    assertThat(deadline.within(Duration.ofSeconds(20)).left()).isEqualTo(Duration.ofSeconds(10));
    assertThat(deadline.within(Duration.ofSeconds(5)).left()).isEqualTo(Duration.ofSeconds(5));
    assertThat(deadline.earlier(0.1).left()).isEqualTo(Duration.ofSeconds(9));
    clock.set(Duration.ofSeconds(10).toNanos());
    assertThat(deadline.hasPassed()).isTrue();
    assertThat(deadline.left()).isZero();
    assertThat(Deadline.in(clock::get, Duration.ofSeconds(Long.MAX_VALUE)).hasPassed()).isFalse();
    assertThat(Deadline.in(clock::get, Duration.ofSeconds(-5)).hasPassed()).isTrue();
    assertThat(Deadline.in(clock::get, Duration.ofDays(365)).left()).isEqualTo(Duration.ofDays(20));
  }
}
