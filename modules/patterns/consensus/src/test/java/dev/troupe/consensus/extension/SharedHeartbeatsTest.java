package dev.troupe.consensus.extension;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.NoCommands;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SharedHeartbeatsTest {
  private static final List<String> JOBS = IntStream.range(0, 12).mapToObj(i -> "j" + i).toList();

  /** Three nodes, two peers each, ten heartbeats a second, and a response to each. */
  private static final int MESSAGES_PER_SECOND = 3 * 2 * 10 * 2;

  private record Started(String job, String node, LeaderLease lease) {}

  private final List<Started> started = new ArrayList<>();

  private SimulationBuilder cluster() {
    return Simulation.seeded(1).config("troupe.voters = [n1, n2, n3]").nodes(3, this::runJobs);
  }

  private Behavior<?> runJobs(NodeContext node) {
    return Behaviors.setup(
        context -> {
          for (String job : JOBS) {
            Consensus.get(context.getSystem())
                .runOnLeader(
                    job,
                    lease -> {
                      started.add(new Started(job, node.id().name(), lease));
                      return Behaviors.empty();
                    });
          }
          return Behaviors.empty();
        });
  }

  /** Like a release without shared heartbeats, it neither sends nor receives a batch. */
  private static Behavior<?> runPlainMembers(NodeContext node) {
    return Behaviors.setup(
        context -> {
          for (String job : JOBS) {
            var settings = RaftGroup.settings(context.getSystem(), job);
            context.spawn(
                Replicator.create(node, job, NoCommands::new, settings, RaftGroup.PLUGINS), job);
          }
          return Behaviors.empty();
        });
  }

  private static void deploy(SimulatedNode node, Function<NodeContext, Behavior<?>> release) {
    node.deploy(release);
    node.kill();
    node.restart();
  }

  private static int messagesInOneSecond(Simulation sim) {
    var count = new AtomicInteger();
    sim.trace().listen(it -> count.addAndGet(it.kind().equals("arrived") ? 1 : 0));
    sim.runFor(ofSeconds(1));
    return count.get();
  }

  private List<Started> running() {
    return started.stream().filter(it -> it.lease().isValid()).toList();
  }

  private static long count(Simulation sim, String event) {
    return sim.events().stream().filter(it -> it.what().equals(event)).count();
  }

  @Test
  void idleGroupsCostOneMessageAndOneResponsePerPeerAndInterval() {
    try (var sim = cluster().start().runFor(ofSeconds(5))) {
      assertThat(messagesInOneSecond(sim)).isLessThanOrEqualTo(MESSAGES_PER_SECOND);
      assertThat(running()).hasSameSizeAs(JOBS).isEqualTo(started);
    }
  }

  @Test
  void groupWithItsOwnIntervalKeepsItsShortLease() {
    String fast = "troupe.replicated-log.groups.j0 { heartbeat-interval = 20ms, lease = 70ms }";
    try (var sim = cluster().config(fast).start().runFor(ofSeconds(3))) {
      var before = running();
      sim.runFor(ofSeconds(1));
      assertThat(running()).hasSameSizeAs(JOBS).isEqualTo(before);
    }
  }

  @Test
  void jobsOfAnIsolatedNodeStopBeforeTheyRunElsewhere() {
    try (var sim = cluster().start().runFor(ofSeconds(3))) {
      sim.always(
          "one leader per job",
          () -> running().stream().map(Started::job).distinct().count() == running().size());
      String isolated = started.getFirst().node();
      var all = sim.nodes().stream().map(SimulatedNode::id).toList();
      var one = sim.node(isolated).id();
      sim.network().partition(List.of(one), all.stream().filter(it -> !it.equals(one)).toList());
      sim.eventually(
          ofSeconds(2),
          "the other nodes run all jobs",
          () ->
              running().stream().filter(it -> !it.node().equals(isolated)).count() == JOBS.size());
    }
  }

  @Test
  void otherGroupsKeepTheirLeasesAndBatchesBesideAStuckFollower() {
    int preVotesOfTheFollower = 12;
    try (var sim = cluster().start().runFor(ofSeconds(3))) {
      var before = running();
      var follower = sim.node(before.getFirst().node().equals("n1") ? "n2" : "n1");
      follower.call(
          "replace the member",
          system ->
              follower
                  .discovery()
                  .announce(
                      ReplicatedLog.key(before.getFirst().job()),
                      system.systemActorOf(Behaviors.ignore(), "stuck", Props.empty())));
      sim.runFor(ofSeconds(1));

      assertThat(messagesInOneSecond(sim))
          .isLessThanOrEqualTo(MESSAGES_PER_SECOND + preVotesOfTheFollower);
      assertThat(running()).isEqualTo(before);
    }
  }

  @Test
  void nodeThatIsRolledBackGetsItsHeartbeatsOneByOne() {
    try (var sim = cluster().start().runFor(ofSeconds(3))) {
      deploy(sim.node("n3"), SharedHeartbeatsTest::runPlainMembers);
      sim.runFor(ofSeconds(3));
      var before = running();
      long elections = count(sim, "pre-candidate");
      sim.runFor(ofSeconds(2));

      assertThat(count(sim, "pre-candidate")).isEqualTo(elections);
      assertThat(running()).isNotEmpty().isEqualTo(before);

      deploy(sim.node("n3"), this::runJobs);
      sim.runFor(ofSeconds(5));
      assertThat(messagesInOneSecond(sim)).isLessThanOrEqualTo(MESSAGES_PER_SECOND);
    }
  }
}
