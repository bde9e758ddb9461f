package dev.troupe.starter;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** What stays true while the journal and the coordination service send fewer heartbeats. */
@Tag("slow")
@Tag("sweep")
class IdleGroupsTest {
  private static final String COORDINATION = "coordination";
  private static final List<String> GROUPS = List.of("cluster-journal-0", COORDINATION);
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private static SimulationBuilder nodes(long seed) {
    return Simulation.seeded(seed)
        .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = " + NODES)
        .nodes(3, node -> Behaviors.empty());
  }

  private static Simulation start(SimulationBuilder nodes) {
    var sim = nodes.start();
    return sim.eventually(Calls.TIMEOUT, "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
  }

  private static CompletionStage<Reply> askMember(ActorSystem<?> system, String group) {
    NodeContext node = Troupe.get(system).node();
    var member = node.discovery().peers(ReplicatedLog.key(group)).find(node.id()).orElseThrow();
    return Asks.get(system).ask(member, replyTo -> new GetStatus(0, replyTo), ofSeconds(1));
  }

  private static Status status(Simulation sim, String node, String group) {
    return (Status) Calls.await(sim, node, it -> askMember(it, group));
  }

  private static String leader(Simulation sim, String group) {
    return status(sim, "n1", group).leader().orElseThrow().name();
  }

  private static void assertNoLeaderIsLost(Simulation sim, Runnable action) {
    int before = sim.events().size();
    action.run();
    assertThat(sim.events().stream().skip(before)).noneMatch(it -> it.what().equals("leader-lost"));
  }

  @SimulationTest(seeds = 2)
  void idleLeaderKeepsItsLeaseAndReportsItsFollowersAsResponsive(long seed) {
    try (var sim = start(nodes(seed))) {
      for (String group : GROUPS) {
        String leader = leader(sim, group);
        for (int i = 0; i < 100; i++) {
          Status status = status(sim.runFor(ofMillis(23)), leader, group);
          assertThat(status.lease()).isPositive();
          assertThat(status.followers()).hasSize(2).allMatch(it -> it.roundTrip().isPresent());
        }
      }
    }
  }

  @SimulationTest(seeds = 2)
  void pauseOfTheLeaderJustBeforeAHeartbeatCausesNoElection(long seed) {
    try (var sim = start(nodes(seed))) {
      for (String group : GROUPS) {
        var leader = sim.node(leader(sim, group));
        for (int millis = 0; millis < 300; millis += 20) {
          sim.runFor(ofMillis(1000 + millis));
          assertNoLeaderIsLost(
              sim,
              () -> {
                leader.pause();
                sim.runFor(ofMillis(1200));
                leader.resume();
              });
        }
      }
    }
  }

  @SimulationTest(seeds = 4, mustReach = "only the leader has the timeout")
  void followerWithoutALeaderTimeoutKeepsAnIdleLeader(long seed) {
    String without = "troupe.replicated-log.leader-timeout = 0s";
    try (var sim = start(nodes(seed).nodeConfig("n2", without).nodeConfig("n3", without))) {
      if (GROUPS.stream().anyMatch(it -> leader(sim, it).equals("n1"))) {
        sim.reached("only the leader has the timeout");
      }
      assertNoLeaderIsLost(sim, () -> sim.runFor(ofSeconds(15)));
    }
  }

  @SimulationTest(seeds = 2)
  void followersLearnOfTheFirstCommitWithinTheOrdinaryInterval(long seed) {
    try (var sim = start(nodes(seed))) {
      String leader = leader(sim, COORDINATION);
      for (int millis = 0; millis < 250; millis += 50) {
        sim.runFor(ofMillis(1000 + millis));
        Calls.await(
            sim, leader, it -> CoordinationService.get(it).keys(String.class).put("k", "v"));
        long commit = status(sim, leader, COORDINATION).commit();
        sim.runFor(ofMillis(110));
        assertThat(NODES).allMatch(it -> status(sim, it, COORDINATION).commit() >= commit);
      }
    }
  }
}
