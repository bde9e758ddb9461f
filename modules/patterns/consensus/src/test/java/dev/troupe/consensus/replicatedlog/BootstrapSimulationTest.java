package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.MembersChanged;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.Tag;

/** Nodes with empty disks never make a second group beside one that has written. */
@Tag("slow")
@Tag("sweep")
class BootstrapSimulationTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static List<NodeId> ids(String... names) {
    return Stream.of(names).map(NodeId::new).toList();
  }

  /** Three nodes, of which some have never been started. */
  private static final class Group implements AutoCloseable {

    /** The voters in each node's settings. A test may change them before a restart. */
    final Map<String, String> voters = new TreeMap<>();

    final Simulation sim;

    Group(long seed, String firstVoters, String... started) {
      var builder = Simulation.seeded(seed);
      for (String node : List.of("n1", "n2", "n3")) {
        voters.put(node, firstVoters);
        builder.node(node, this::member);
      }
      sim = builder.start();
      for (var node : sim.nodes()) {
        if (!List.of(started).contains(node.id().name())) {
          crashAndLoseDisk(node.id().name());
        }
      }
    }

    private Behavior<?> member(NodeContext node) {
      var settings = Settings.small("voters = " + voters.get(node.id().name()));
      return Replicator.create(node, "test", Words::new, settings);
    }

    void crashAndLoseDisk(String node) {
      sim.node(node).crash();
      sim.node(node).disk().replace();
    }

    void restart(String... nodes) {
      for (String node : nodes) {
        sim.node(node).restart();
      }
      sim.runFor(Duration.ofSeconds(5));
    }

    /** The number of words that the group has then. */
    String write(String word) {
      return new GroupProbe(sim)
          .retryUntil(
              Applied.class, TIMEOUT, to -> new Propose(Propose.NO_SESSION, 1, Bytes.of(word), to))
          .result()
          .text();
    }

    void change(List<NodeId> voting, List<NodeId> learning) {
      new GroupProbe(sim)
          .retryUntil(
              MembersChanged.class, TIMEOUT, to -> new ChangeMembers(1, voting, learning, to));
    }

    Reply foundAnew(String node, String... gone) {
      return new GroupProbe(sim)
          .answer(node, TIMEOUT, to -> new FoundAnew(1, ids(gone), to))
          .orElseThrow();
    }

    Status status(String node) {
      return new GroupProbe(sim).status(node).orElseThrow();
    }

    @Override
    public void close() {
      sim.close();
    }
  }

  /** A typical first deployment: one node alone, and later two more beside it. */
  @SimulationTest(seeds = 3)
  void newNodesDoNotDeposeAnExistingSingleVoter(long seed) {
    try (var group = new Group(seed, "[n1]", "n1")) {
      group.write("one");
      group.write("two");
      group.sim.node("n1").crash();
      List.of("n1", "n2", "n3").forEach(node -> group.voters.put(node, "[n1, n2, n3]"));
      group.restart("n2", "n3");
      group.restart("n1");
      assertThat(group.write("three")).isEqualTo("3");
      assertThat(group.status("n1").members().voters()).isEqualTo(ids("n1"));
    }
  }

  @SimulationTest(seeds = 3)
  void membersThatWereRemovedAndLostTheirDisksMakeNoGroupOfTheirOwn(long seed) {
    try (var group = new Group(seed, "[n1, n2, n3]", "n1", "n2", "n3")) {
      group.write("one");
      group.change(ids("n1"), List.of());
      group.write("two");
      group.crashAndLoseDisk("n2");
      group.crashAndLoseDisk("n3");
      group.restart("n2", "n3");
      assertThat(group.write("three")).isEqualTo("3");
    }
  }

  /** n2 lacks the second word, and n3 has forgotten it: together they are no majority. */
  @SimulationTest(seeds = 5)
  void voterWithAnEmptyDiskCannotHelpElectALeader(long seed) {
    try (var group = new Group(seed, "[n1, n2, n3]", "n1", "n2", "n3")) {
      group.write("one");
      group.sim.node("n2").crash();
      group.write("two");
      group.sim.node("n1").crash();
      group.crashAndLoseDisk("n3");
      group.restart("n2", "n3");
      assertThat(group.status("n2").leader()).isEmpty();
      group.restart("n1");
      assertThat(group.write("three")).isEqualTo("3");

      group.change(ids("n1", "n2"), List.of());
      group.change(ids("n1", "n2"), ids("n3"));
      group.change(ids("n1", "n2", "n3"), List.of());
      group.sim.node("n1").crash();
      assertThat(group.write("four")).isEqualTo("4");
    }
  }

  /** Two disks of three are permanently lost, so the third can never form a quorum. */
  @SimulationTest(seeds = 3)
  void survivorCanForceANewCluster(long seed) {
    try (var group = new Group(seed, "[n1, n2, n3]", "n1", "n2", "n3")) {
      group.write("one");
      group.sim.runFor(Duration.ofSeconds(1));
      var refused = group.foundAnew("n1", "n2");
      assertThat(((Refused) refused).why()).contains("leads", "change the members");
      group.crashAndLoseDisk("n2");
      group.crashAndLoseDisk("n3");
      group.restart("n2", "n3");
      assertThat(group.status("n1").leader()).isEmpty();
      assertThat(group.status("n2").missing())
          .anySatisfy(it -> assertThat(it.why()).contains("waits to be added"));
      refused = group.foundAnew("n1", "n9");
      assertThat(((Refused) refused).why()).contains("n9 is not another voter");

      assertThat(group.foundAnew("n1", "n2", "n3")).isInstanceOf(MembersChanged.class);
      assertThat(group.write("two")).isEqualTo("2");
      group.change(ids("n1"), ids("n2", "n3"));
      group.change(ids("n1", "n2", "n3"), List.of());
      group.sim.node("n1").crash();
      assertThat(group.write("three")).isEqualTo("3");
    }
  }
}
