package dev.troupe.membership.gossip;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The events of a member on a simulated disk. */
@Tag("slow")
class GossipJournalTest {
  private static final String SEGMENT = "00000000000000000000.log";

  private final List<Gossip.Recovered> recoveries = new ArrayList<>();
  private final Simulation sim =
      Simulation.seeded(1).nodes(1, this::member).start().runFor(ofSeconds(1));
  private final SimulatedNode node = sim.node("n1");

  @AfterEach
  void close() {
    sim.close();
  }

  private Behavior<Gossip.Command> member(NodeContext self) {
    return Behaviors.setup(
        context -> {
          context.spawn(GossipJournal.create(self, context.getSelf()), "journal");
          return Behaviors.receiveMessage(
              it -> {
                recoveries.add((Gossip.Recovered) it);
                return Behaviors.same();
              });
        });
  }

  private static Remembered event(long incarnation) {
    return new Remembered(incarnation, 3, List.of(Entries.node(2), Entries.node(3)));
  }

  private void store(long incarnation) {
    node.call("store", system -> recoveries.getLast().replyTo().tell(event(incarnation)));
    sim.runFor(ofMillis(50));
  }

  private Remembered restart() {
    node.restart();
    sim.runFor(ofSeconds(1));
    return recoveries.getLast().stored();
  }

  @Test
  void journalStaysSmall() {
    for (int i = 1; i <= 3200; i++) {
      store(i);
    }
    assertThat(node.disk().usedBytes()).isLessThan(256 * 1024);
    node.crash();
    assertThat(restart()).isEqualTo(event(3200));
  }

  @Test
  void latestChangeIsStoredWhenAFullDiskHasSpaceAgain() {
    node.disk().full(true);
    store(1);
    store(2);
    node.disk().full(false);
    sim.runFor(ofSeconds(61));

    assertThat(sim.timesReached("gossip-not-stored")).isOne();
    assertThat(recoveries).hasSize(1);
    node.crash();
    assertThat(restart()).isEqualTo(event(2));
  }

  @Test
  void journalOfFormatVersion7IsRecovered() throws IOException {
    node.crash();
    node.disk().replace();
    try (var file = node.disk().folder(GossipJournal.PLUGIN).openForAppend(SEGMENT)) {
      file.append(
          ByteBuffer.wrap(Files.readAllBytes(Path.of("src/test/resources/format-7", SEGMENT))));
    }
    assertThat(restart()).isEqualTo(event(2));
  }
}
