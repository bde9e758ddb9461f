package dev.troupe.harness.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.Message;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A script's deeds mean what {@link dev.troupe.harness.world.World} says. */
@Tag("slow")
class SimulatedWorldTest {

  private static final Duration BEAT = Duration.ofMillis(100);
  private static final ProtocolKey<Beat> KEY = new ProtocolKey<>("ear", Beat.class);

  record Beat(long number) implements Wire {}

  private final List<Long> heard = new ArrayList<>();
  private final List<TraceEvent> events = new ArrayList<>();
  private final SimulatedWorld world = world();

  @BeforeEach
  void start() {
    world.onTrace(events::add);
    world.watchMessages();
    world.start();
    pass(1_050);
    assertThat(heard).hasSizeBetween(8, 10);
    heard.clear();
  }

  @AfterEach
  void close() {
    world.close();
  }

  @Test
  void stalledLinkDeliversAllOfItInOrderAfterHealing() {
    world.link("mouth", "ear", new LinkRule.Stall());
    pass(1_000);
    assertThat(heard).isEmpty();
    world.link("mouth", "ear", new LinkRule.Pass());
    pass(50);
    assertThat(heard).hasSize(10).isSorted();
  }

  @Test
  void droppedAndRefusedBytesAreGone() {
    for (LinkRule rule : List.of(new LinkRule.Drop(), new LinkRule.Refuse())) {
      heard.clear();
      world.link("mouth", "ear", rule);
      pass(1_000);
      world.link("mouth", "ear", new LinkRule.Pass());
      pass(1_000);
      assertThat(heard).as("%s", rule).hasSize(10);
    }
  }

  @Test
  void rulesAreDirected() {
    world.link("ear", "mouth", new LinkRule.Drop());
    pass(1_000);
    assertThat(heard).hasSize(10);
  }

  @Test
  void resetLosesOnlyMessagesInFlight() {
    world.link("mouth", "ear", new LinkRule.Slow(Duration.ofSeconds(1), Duration.ZERO));
    pass(540);
    world.link("mouth", "ear", new LinkRule.Reset());
    assertThat(heard).isEmpty();
    pass(500);
    assertThat(heard).as("those under way are lost, and nobody waits for them").hasSize(5);
  }

  @Test
  void slowLinkDelaysAndHealsToItsUsualSpeed() {
    world.link("mouth", "ear", new LinkRule.Slow(Duration.ofMillis(450), Duration.ZERO));
    pass(440);
    assertThat(heard).isEmpty();
    pass(560);
    assertThat(heard).hasSizeBetween(5, 6);
    world.link("mouth", "ear", new LinkRule.Pass());
    pass(1_000);
    assertThat(heard).as("nothing was lost or overtaken").hasSize(20).isSorted();
  }

  @Test
  void resumedNodeRunsAllOverdueWorkAtOnce() {
    world.pause("ear");
    pass(1_000);
    assertThat(heard).isEmpty();
    world.resume("ear");
    pass(10);
    assertThat(heard).hasSize(10);
  }

  @Test
  void crashedNodeReceivesNothingAndRestartsFresh() {
    world.crash("ear");
    pass(1_000);
    assertThat(heard).isEmpty();
    assertThatThrownBy(() -> world.pause("ear"))
        .isInstanceOf(WorldException.class)
        .hasMessage("ear cannot be paused: it is down");
    world.restart("ear");
    world.restart("ear");
    pass(2_000);
    assertThat(heard).isNotEmpty();
    assertThat(names())
        .containsExactly("ear started", "ear crashed", "ear restarted", "ear started");
  }

  @Test
  void lostMessagesHaveNoReceiptAndHeldOnesALateOne() {
    long start = world.traceMicros();
    world.link("mouth", "ear", new LinkRule.Drop());
    pass(1_000);
    long stalled = world.traceMicros();
    world.link("mouth", "ear", new LinkRule.Stall());
    pass(1_000);
    world.link("mouth", "ear", new LinkRule.Pass());
    pass(10);
    long paused = world.traceMicros();
    world.pause("ear");
    pass(1_000);
    long resumed = world.traceMicros();
    world.resume("ear");
    pass(10);
    for (Message message : world.traffic().messages()) {
      assertThat(message.from()).isEqualTo("mouth");
      assertThat(message.to()).isEqualTo("ear");
      assertThat(message.kind()).isEqualTo("Beat");
      long sent = message.sentMicros();
      if (sent < start) {
        assertThat(message.receivedMicros()).hasValue(sent + 1_000);
      } else if (sent < stalled) {
        assertThat(message.receivedMicros()).isEmpty();
      } else if (sent < paused) {
        assertThat(message.receivedMicros().orElseThrow()).isBetween(paused - 10_000, paused);
      } else {
        assertThat(message.receivedMicros().orElseThrow()).isBetween(resumed, resumed + 10_000);
      }
    }
    assertThat(world.traffic().messages()).hasSizeGreaterThan(35);
  }

  @Test
  void watchingMessagesDoesNotChangeTheRun() {
    try (SimulatedWorld unwatched = world()) {
      unwatched.onTrace(event -> {});
      unwatched.start();
      unwatched.runUntil(() -> false, Duration.ofMillis(1_050));
      assertThat(unwatched.traffic().messages()).isEmpty();
      assertThat(world.traffic().messages()).isNotEmpty();
      assertThat(unwatched.hash()).isEqualTo(world.hash());
    }
  }

  @Test
  void faultEventsUseTheTraceClock() {
    long before = world.traceMicros();
    world.pause("mouth");
    pass(500);
    world.resume("mouth");
    world.link("ear", "mouth", new LinkRule.Slow(Duration.ofMillis(5), Duration.ofMillis(2)));
    pass(1);
    assertThat(names()).containsExactly("ear started", "mouth paused", "mouth resumed", "ear link");
    assertThat(events.get(1).atMicros()).isEqualTo(before);
    assertThat(events.get(2).atMicros()).isEqualTo(before + 500_000);
    assertThat(events.get(3).details())
        .isEqualTo(Map.of("to", "mouth", "rule", "slow", "latency-ms", 5L, "jitter-ms", 2L));
  }

  @Test
  void simultaneousEventsKeepTheirOrder() {
    for (int i = 0; i < 20; i++) {
      world.pause("mouth");
      world.resume("mouth");
      world.link("mouth", "ear", new LinkRule.Stall());
      world.link("mouth", "ear", new LinkRule.Pass());
    }
    pass(1);
    for (int i = 0; i < 20; i++) {
      assertThat(names().subList(1 + 4 * i, 5 + 4 * i))
          .containsExactly("mouth paused", "mouth resumed", "mouth link", "mouth link");
    }
  }

  @Test
  void clockSkewAffectsOnlyItsNodeAndNotTheTrace() {
    world.inject("ear", new ClockJump(Duration.ofSeconds(-30)));
    world.inject("mouth", new ClockDrift(1.5));
    pass(2_000);
    assertThat(ahead("ear")).isEqualTo(Duration.ofSeconds(-30));
    assertThat(ahead("mouth")).isEqualTo(Duration.ofSeconds(1));
    assertThat(world.node("ear").monotonic().nanos()).isEqualTo(world.now().toNanos());
    assertThat(world.node("mouth").monotonic().nanos())
        .isEqualTo(world.now().plusSeconds(1).toNanos());

    world.inject("mouth", new ClockDrift(1));
    world.crash("ear");
    world.restart("ear");
    pass(1_000);
    assertThat(ahead("mouth")).as("it does not go back").isEqualTo(Duration.ofSeconds(1));
    assertThat(ahead("ear")).as("a restart sets no clock").isEqualTo(Duration.ofSeconds(-30));
    assertThat(events).extracting(TraceEvent::atMicros).isSorted();
    assertThat(names())
        .contains("ear clock-jumped", "mouth clocks-drift")
        .endsWith("ear restarted", "ear started");
  }

  @Test
  void diskFaultsApplyAndHeal() {
    world.inject("ear", DiskCondition.FULL.and(DiskCondition.slow(Duration.ofMillis(200))));
    var disk = world.node("ear").disk();
    assertThat(disk.settings().force().nanos(new Random(1))).isGreaterThan(200_000_000);
    assertThatThrownBy(
            () -> disk.folder("any").openForAppend("file").append(ByteBuffer.allocate(1)))
        .hasMessageContaining("No space left on device");
    world.inject("ear", DiskCondition.HEALTHY);
    assertThat(disk.settings().force().nanos(new Random(1))).isLessThan(100_000_000);
    pass(1);
    assertThat(names()).endsWith("ear disk", "ear disk");
  }

  @Test
  void exitedNodeIsRestartedUnlessItWasCrashedMeanwhile() {
    world.node("ear").tell(new Beat(-1));
    pass(100);
    assertThat(names()).endsWith("ear node-exited");
    pass(500);
    assertThat(names()).endsWith("ear node-exited", "ear restarted", "ear started");

    world.node("ear").tell(new Beat(-1));
    pass(100);
    world.crash("ear");
    pass(1_000);
    assertThat(names()).endsWith("ear node-exited", "ear crashed");
    world.restart("ear");
    pass(100);
    assertThat(names()).endsWith("ear restarted", "ear started");
  }

  /** By how much the node's wall clock is ahead of the world's. */
  private Duration ahead(String node) {
    var right = Instant.EPOCH.plus(world.traceMicros(), ChronoUnit.MICROS);
    return Duration.between(right, world.node(node).wall().now());
  }

  @Test
  void waitingEndsWithTheConditionOrTheLimit() {
    Duration before = world.now();
    assertThat(world.runUntil(() -> heard.size() == 3, Duration.ofSeconds(5))).isTrue();
    assertThat(world.now().minus(before)).isBetween(Duration.ofMillis(200), Duration.ofMillis(301));
    Duration now = world.now();
    assertThat(world.runUntil(() -> false, Duration.ofSeconds(2))).isFalse();
    assertThat(world.now()).isEqualTo(now.plusSeconds(2));
  }

  private void pass(int millis) {
    world.runUntil(() -> false, Duration.ofMillis(millis));
  }

  private List<String> names() {
    return events.stream().map(event -> event.node() + " " + event.what()).toList();
  }

  private SimulatedWorld world() {
    var guardians = new LinkedHashMap<String, Function<NodeContext, Behavior<?>>>();
    guardians.put("mouth", SimulatedWorldTest::mouth);
    guardians.put("ear", this::ear);
    var links = LinkSettings.LOCAL_NETWORK.withLatency(Latency.fixed(Duration.ofMillis(1)));
    return new SimulatedWorld(1, links, Messages.SERIALIZED, guardians);
  }

  private static Behavior<Beat> mouth(NodeContext node) {
    var ears = node.discovery().peers(KEY);
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerAtFixedRate(new Beat(0), BEAT);
          return Behaviors.receiveMessage(
              tick -> {
                ears.tell(new NodeId("ear"), new Beat(node.monotonic().nanos()));
                return Behaviors.same();
              });
        });
  }

  private Behavior<Beat> ear(NodeContext node) {
    return Behaviors.setup(
        context -> {
          node.discovery().announce(KEY, context.getSelf());
          node.trace().emit("started");
          return Behaviors.receiveMessage(
              beat -> {
                heard.add(beat.number());
                return beat.number() < 0 ? Behaviors.stopped() : Behaviors.same();
              });
        });
  }
}
