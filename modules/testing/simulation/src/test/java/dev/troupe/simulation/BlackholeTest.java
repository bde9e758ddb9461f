package dev.troupe.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.fault.BlackholeScope;
import dev.troupe.simulation.network.Cut;
import dev.troupe.simulation.network.Packet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Silently dropped packets delay messages as on a real TCP connection. */
class BlackholeTest {

  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");

  private final List<String> received = new ArrayList<>();

  private static SimulationBuilder nodes(int count) {
    return Simulation.seeded(1).nodes(count, node -> Behaviors.empty());
  }

  private static Cut blackhole(Simulation sim) {
    return sim.network().blackhole(List.of(N1), List.of(N2));
  }

  private void sendAndRun(Simulation sim, String text, long millis) {
    sim.network().send(N1, N2, new Packet(text, false, () -> received.add(text)));
    sim.runFor(ofMillis(millis));
  }

  /** The times from 1.7 to 108 s were measured on Linux. */
  @ParameterizedTest
  @CsvSource({
    "100, 0.21",
    "1000, 1.7",
    "5000, 6.8",
    "10000, 13.4",
    "20000, 27",
    "32500, 54",
    "62500, 108",
    "250000, 335"
  })
  void backlogArrivesInOrderAtTheNextRetransmission(long faultMillis, double arrivalSeconds) {
    try (var sim = nodes(2).start()) {
      Cut fault = blackhole(sim);
      sendAndRun(sim, "first", faultMillis / 2);
      sendAndRun(sim, "second", faultMillis / 2);
      fault.heal();
      sendAndRun(sim, "after the repair", 1);
      sim.eventually(ofSeconds(120), "a message arrives", () -> !received.isEmpty());
      assertThat(sim.time().toMillis() / 1e3).isCloseTo(arrivalSeconds, withinPercentage(5));
      sendAndRun(sim, "last", 10);
      assertThat(received).containsExactly("first", "second", "after the repair", "last");
    }
  }

  @Test
  void eachDirectionReturnsAtItsOwnTime() {
    try (var sim = nodes(2).start()) {
      blackhole(sim);
      sim.network().send(N2, N1, new Packet("back", false, () -> received.add("back")));
      sendAndRun(sim, "forth", 30_000);
      sim.network().healAll();
      sim.runFor(ofSeconds(30));
      assertThat(received).hasSize(2);
      assertThat(sim.network().openSince(N1, N2)).isNotEqualTo(sim.network().openSince(N2, N1));
    }
  }

  @Test
  void idleLinkWorksAsSoonAsItIsRepaired() {
    try (var sim = nodes(2).start()) {
      Cut fault = blackhole(sim);
      sim.runFor(ofSeconds(30));
      fault.heal();
      sendAndRun(sim, "first", 10);
      assertThat(received).containsExactly("first");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void restartDiscardsBacklogAndBackoff(String node) {
    try (var sim = nodes(2).start()) {
      Cut fault = blackhole(sim);
      sendAndRun(sim, "old", 30_000);
      fault.heal();
      sim.node(node).kill();
      sim.node(node).restart();
      sendAndRun(sim, "new", 10);
      assertThat(received).containsExactly("new");
    }
  }

  @Test
  void nodeThatRestartsDuringTheFaultConnectsWithinASecondOfTheRepair() {
    try (var sim = nodes(2).start()) {
      Cut fault = blackhole(sim);
      sendAndRun(sim, "old", 30_000);
      sim.node("n1").kill();
      sim.node("n1").restart();
      sendAndRun(sim, "new", 30_500);
      assertThat(received).isEmpty();
      fault.heal();
      sim.runFor(ofSeconds(1));
      assertThat(received).containsExactly("new");
    }
  }

  @Test
  void crashedNodeDoesNotRetransmit() {
    try (var sim = nodes(2).start()) {
      Cut fault = blackhole(sim);
      sendAndRun(sim, "old", 1_000);
      sim.node("n1").crash();
      fault.heal();
      sim.runFor(ofSeconds(10));
      assertThat(received).isEmpty();
    }
  }

  @Test
  void overlappingFaultsHealIndependently() {
    try (var sim = nodes(2).start()) {
      Cut first = blackhole(sim);
      Cut second = blackhole(sim);
      sendAndRun(sim, "delayed", 1_000);
      Cut cut = sim.network().cut(N1, N2);
      sendAndRun(sim, "lost", 1_000);
      first.heal();
      cut.heal();
      sim.runFor(ofSeconds(10));
      sim.network().hold(N1, N2);
      second.heal();
      sim.runFor(ofSeconds(20));
      assertThat(received).isEmpty();
      sim.network().release(N1, N2);
      sim.runFor(ofMillis(10));
      assertThat(received).containsExactly("delayed");
    }
  }

  @Test
  void arterysQueueLimitsTheBacklog() {
    var world =
        nodes(2)
            .config("pekko.actor.provider = cluster")
            .config("pekko.remote.artery.advanced.outbound-message-queue-size = 50");
    try (var sim = world.start()) {
      sim.eventually(ofSeconds(60), "a cluster forms", sim.cluster()::isWhole);
      sim.network().observe((from, to, what) -> () -> received.add(what));
      Cut fault = blackhole(sim);
      String path = "pekko://simulation@node-n2:25520/user/nobody";
      for (int i = 0; i < 200; i++) {
        sim.node("n1")
            .call(
                "send",
                it -> it.classicSystem().actorSelection(path).tell("", ActorRef.noSender()));
        sim.runFor(ofMillis(1));
      }
      fault.heal();
      sim.runFor(ofMillis(100));
      assertThat(received).hasSizeBetween(50, 60); // includes heartbeats and gossip
    }
  }

  @Test
  void nemesisChoosesANodeAPartitionALinkOrAllLinks() {
    try (var sim = nodes(4).start()) {
      var ids = sim.nodes().stream().map(SimulatedNode::id).toList();
      assertThat(LongStream.range(0, 100).mapToObj(it -> BlackholeScope.choose(ids, it)))
          .map(scope -> scope.one().size() + " and " + scope.other().size())
          .containsOnly("1 and 3", "2 and 2", "3 and 1", "1 and 1", "4 and 4");
    }
  }

  @Test
  void failureIsShrunkToOneBlackholeAndExplained(@TempDir Path folder) {
    var sweep = Sweep.seeds(1, 1).explainedIn(folder);
    var failure = catchThrowable(() -> sweep.run(BlackholeTest::requirePromptDelivery));
    assertThat(failure.getMessage())
        .containsOnlyOnce("the network silently drops packets for")
        .doesNotContain("CLOCK_JUMP")
        .containsSubsequence(
            "network drops packets between",
            "packet loss ends, but TCP waits to retransmit from n1 to n2",
            "network heals from n1 to n2");
  }

  private static void requirePromptDelivery(long seed) {
    try (var sim = Simulation.seeded(seed).nodes(2, node -> Behaviors.empty()).start()) {
      sim.nemesis(Nemesis.chaos().with(Fault.BLACKHOLE, Fault.CLOCK_JUMP));
      List<Long> delays = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        var sent = sim.time();
        Runnable arrival = () -> delays.add(sim.time().minus(sent).toSeconds());
        sim.network().send(N1, N2, new Packet("ping", false, arrival));
        sim.runFor(ofMillis(500));
      }
      assertThat(delays).containsOnly(0L);
    }
  }
}
