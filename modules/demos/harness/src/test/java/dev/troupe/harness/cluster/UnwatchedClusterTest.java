package dev.troupe.harness.cluster;

import static dev.troupe.harness.cluster.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two real nodes, each a JVM, for all tests that need no note of their messages. */
@Tag("cluster")
@Timeout(180)
class UnwatchedClusterTest {

  @TempDir static Path folder;

  private static final Map<String, TraceEvent> CLOCKS = new HashMap<>();
  private static ClusterWorld world;

  @BeforeAll
  static void start() {
    world = MessagesClusterTest.open(folder, ClockNode.class, "registers", "clock");
    world.onTrace(
        event -> {
          if (event.what().equals("clock")) {
            CLOCKS.put(event.node(), event);
          }
        });
    world.start();
  }

  @AfterAll
  static void close() {
    world.close();
  }

  @Test
  void messagesAreRecordedOnlyOnRequest() {
    assertThat(world.traffic().messages()).isEmpty();
    assertThat(folder.resolve("node-1/trace.jsonl")).isNotEmptyFile();
    assertThat(folder.resolve("node-1/messages.jsonl")).doesNotExist();
  }

  @Test
  void clockSkewFollowsTheLaunchersCommands() {
    assertThat(await(world, () -> CLOCKS.size() == 2)).isTrue();
    assertThat(ahead("node-1")).isBetween(-500L, 500L);
    long offset = monotonicAhead("node-1");

    world.inject("node-2", new ClockJump(Duration.ofSeconds(-30)));
    assertThat(await(world, () -> ahead("node-2") < -29_000)).isTrue();
    assertThat(ahead("node-1")).isBetween(-500L, 500L);

    world.inject("node-1", new ClockDrift(3));
    assertThat(await(world, () -> ahead("node-1") > 2_000)).isTrue();
    world.inject("node-1", new ClockDrift(1));
    long hour = Duration.ofHours(1).toMillis();
    world.inject(
        "node-1", new ClockJump(Duration.ofHours(1))); // when it has heard this, it has heard that
    assertThat(await(world, () -> ahead("node-1") > hour)).isTrue();
    long gained = ahead("node-1") - hour;
    assertThat(gained).isGreaterThan(1_500);
    world.runUntil(() -> false, Duration.ofSeconds(1));
    assertThat(ahead("node-1") - hour).isBetween(gained - 500, gained + 500);
    assertThat(monotonicAhead("node-1") - offset).isBetween(gained - 500, gained + 500);

    world.crash("node-2");
    CLOCKS.remove("node-2");
    world.restart("node-2");
    assertThat(await(world, () -> CLOCKS.containsKey("node-2"))).isTrue();
    assertThat(ahead("node-2")).as("a restart sets no clock").isBetween(-30_500L, -29_500L);
  }

  /** Milliseconds by which the node's wall clock was last ahead of the machine's. */
  private static long ahead(String node) {
    TraceEvent clock = CLOCKS.get(node);
    return clock.number("wall-ms") - clock.atMicros() / 1_000;
  }

  private static long monotonicAhead(String node) {
    TraceEvent clock = CLOCKS.get(node);
    return clock.number("monotonic-ms") - clock.atMicros() / 1_000;
  }
}
