package dev.troupe.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.run.FakeWorld;
import dev.troupe.reports.events.NotableEvents;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A terminal that scrolls is not read. */
class EventPrinterTest {

  private final StringWriter out = new StringWriter();

  @Test
  void onlyTheFirstStaleWriteIsPrintedAndRoutineEventsAreNot() {
    var world = FakeWorld.virtualTime("node-1");
    world.onTrace(new EventPrinter(new NotableEvents(Marks.GENERAL, ""), new PrintWriter(out)));
    world.emit("node-1", "leader-elected", "generation", 3L);
    world.emit("ledger", "write-accepted", "token", 3L);
    for (long i = 1; i <= 20; i++) {
      world.emit(
          "ledger",
          "write-refused",
          "by",
          "node-2",
          "token",
          2L,
          "highest",
          3L,
          "invoice",
          "c/" + i);
    }
    world.emit("node-1", "stepped-down", "generation", 3L, "reason", "saw generation 4");
    world.runUntil(() -> false, Duration.ZERO);
    assertThat(out.toString().lines())
        .containsExactly(
            "node-1 is elected leader of generation 3.",
            "ledger rejects the writes of node-2, whose fencing token 2 is older than 3.",
            "node-1 is no longer the leader (saw generation 4).");
  }

  @Test
  void replayStatesNoCountBecauseOnlySomeOfItsPagesArePrinted() {
    var world = FakeWorld.virtualTime("node-1");
    world.onTrace(new EventPrinter(new NotableEvents(Marks.GENERAL, ""), new PrintWriter(out)));
    world.emit("node-1", "hints-stored", "target", "node-2");
    world.emit("node-1", "level-changed", "peer", "node-2", "to", "HEALTHY");
    world.emit("node-1", "hints-replayed", "target", "node-2", "hints", 1L);
    world.emit("node-1", "hints-stored", "target", "node-2");
    world.emit("node-1", "hints-replayed", "target", "node-2", "hints", 115L);
    world.runUntil(() -> false, Duration.ZERO);
    assertThat(out.toString().lines())
        .containsExactly(
            "node-1 stores hints: the writes that node-2 misses.",
            "node-1 replays hints to node-2.");
  }
}
