package dev.troupe.starter;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.LeaderLease;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** With {@code troupe.conf}, a busy leader stays, and a dead one is replaced within 3 s. */
@Tag("slow")
@Tag("sweep")
class BusyLeaderTest {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      # Lets the test see the journal's elections.
      troupe.replicated-log.protocol-trace = on
      """;
  private static final String JOB = "job";
  private static final String JOURNAL = "cluster-journal-0";
  private static final String COORDINATION = "coordination";
  private static final List<String> GROUPS = List.of(JOB, JOURNAL, COORDINATION);

  private final Map<String, TraceEvent> latestElections = new TreeMap<>();
  private final List<LeaderLease> leases = new ArrayList<>();

  private SimulationBuilder nodes(long seed) {
    return Simulation.seeded(seed)
        .config(SETTINGS)
        .onEvent(this::record)
        .nodes(3, node -> guardian());
  }

  private Simulation start(SimulationBuilder nodes) {
    var sim = nodes.start();
    sim.eventually(ofSeconds(60), "leaders", () -> latestElections.keySet().containsAll(GROUPS));
    return sim.eventually(ofSeconds(60), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(2));
  }

  private Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          Consensus.get(context.getSystem()).runOnLeader(JOB, this::hold);
          return Behaviors.empty();
        });
  }

  private Behavior<Void> hold(LeaderLease lease) {
    leases.add(lease);
    return Behaviors.empty();
  }

  private void record(TraceEvent event) {
    if (event.what().equals("leader-elected")) {
      latestElections.put(event.text("group"), event);
    }
  }

  private SimulatedNode leader(Simulation sim, String group) {
    return sim.node(latestElections.get(group).node());
  }

  private long validLeases() {
    return leases.stream().filter(LeaderLease::isValid).count();
  }

  private static List<SimulatedNode> others(Simulation sim, SimulatedNode node) {
    return sim.nodes().stream().filter(it -> !it.equals(node)).toList();
  }

  private static void pause(Simulation sim, List<SimulatedNode> nodes) {
    nodes.forEach(SimulatedNode::pause);
    sim.runFor(ofMillis(1200));
    nodes.forEach(SimulatedNode::resume);
    sim.runFor(ofSeconds(1));
  }

  private void assertNoElection(Simulation sim, Runnable load) {
    var before = new TreeMap<>(latestElections);
    load.run();
    sim.runFor(ofSeconds(3));
    assertThat(latestElections).isEqualTo(before);
    assertThat(validLeases()).isOne();
  }

  @SimulationTest(seeds = 3)
  void pausesOfLeadersOrFollowersCauseNoElection(long seed) {
    try (var sim = start(nodes(seed))) {
      for (var node : sim.nodes()) {
        assertNoElection(sim, () -> pause(sim, List.of(node)));
        assertNoElection(sim, () -> pause(sim, others(sim, node)));
      }
    }
  }

  @SimulationTest(seeds = 3)
  void slowProcessorsCauseNoElection(long seed) {
    try (var sim = start(nodes(seed))) {
      assertNoElection(
          sim,
          () -> {
            sim.nodes().forEach(it -> it.slowCpu(ofMillis(6)));
            sim.runFor(ofSeconds(8));
            sim.nodes().forEach(it -> it.slowCpu(Duration.ZERO));
          });
    }
  }

  @SimulationTest(seeds = 6)
  void newGroupElectsOneLeaderIfVotesTakeLongerThanTheElectionTimeout(long seed) {
    try (var sim = nodes(seed).start()) {
      for (var from : sim.nodes()) {
        for (var to : others(sim, from)) {
          var link = sim.network().settings(from.id(), to.id());
          sim.network().link(from.id(), to.id(), link.withLatency(Latency.fixed(ofMillis(450))));
        }
      }
      sim.eventually(ofSeconds(60), "a leader", () -> latestElections.containsKey(JOURNAL));
      var first = latestElections.get(JOURNAL);
      sim.runFor(ofSeconds(8));
      assertThat(latestElections.get(JOURNAL)).isEqualTo(first);
      assertThat(sim.events()).noneMatch(it -> it.what().equals("quorum-lost"));
    }
  }

  @SimulationTest(seeds = 10, mustReach = "a split vote")
  void killedLeaderIsReplacedWithinThreeSeconds(long seed) {
    try (var sim = start(nodes(seed))) {
      for (String group : GROUPS) {
        var killed = leader(sim, group);
        long term = latestElections.get(group).number("generation");
        killed.kill();
        if (group.equals(JOURNAL)) { // The worst case: both time out together, as late as possible.
          sim.after(ofMillis(1300), () -> others(sim, killed).forEach(SimulatedNode::pause));
          sim.after(ofMillis(1900), () -> others(sim, killed).forEach(SimulatedNode::resume));
        }
        sim.eventually(
            ofSeconds(3),
            "new leaders",
            () -> GROUPS.stream().allMatch(it -> leader(sim, it).isUp()));
        if (latestElections.get(group).number("generation") > term + 1) {
          sim.reached("a split vote");
        }
        killed.restart();
        sim.eventually(ofSeconds(60), "it rejoins", sim.cluster()::isWhole).runFor(ofSeconds(5));
      }
    }
  }

  private static HeldLease lease(Simulation sim, SimulatedNode node, Duration ttl) {
    var granted = new ArrayList<HeldLease>();
    node.call(
        "hold a lease",
        system ->
            system.systemActorOf(
                Behaviors.<LeaseHolder.News>setup(
                    context -> {
                      var service = CoordinationService.get(context.getSystem()).protocol();
                      context
                          .spawnAnonymous(
                              LeaseHolder.create(service.node(), service.group(), ttl, 0.1))
                          .tell(new LeaseHolder.Subscribe(context.getSelf()));
                      return Behaviors.receiveMessage(
                          event -> {
                            if (event instanceof LeaseHolder.Held(var lease)) {
                              granted.add(lease);
                            }
                            return Behaviors.same();
                          });
                    }),
                "holder-" + ttl.toMillis(),
                Props.empty()));
    sim.eventually(ofSeconds(5), "a lease", () -> !granted.isEmpty());
    return granted.getFirst();
  }

  @SimulationTest(seeds = 3)
  void shortLeaseSurvivesAKilledLeader(long seed) {
    try (var sim = start(nodes(seed))) {
      var killed = leader(sim, COORDINATION);
      var holder = others(sim, killed).getFirst();
      lease(sim, holder, ofSeconds(10));
      var lease = lease(sim, holder, ofSeconds(3));
      sim.runFor(ofMillis(950)); // just before a renewal
      killed.kill();
      sim.runFor(ofSeconds(5));
      assertThat(lease.isValid()).isTrue();
    }
  }

  @SimulationTest(seeds = 3)
  void leaderTimeoutAppliesAgainAfterTheLastShortLease(long seed) {
    try (var sim = start(nodes(seed))) {
      var leader = leader(sim, COORDINATION);
      lease(sim, leader, ofSeconds(10));
      var granted = new ArrayList<Lease.Granted>();
      leader.call(
          "grant",
          it ->
              CoordinationService.get(it)
                  .ask(new Lease.Grant("test", 1000))
                  .thenAccept(granted::add));
      sim.runFor(ofSeconds(2));
      assertThat(granted).hasSize(1);
      assertNoElection(sim, () -> pause(sim, List.of(leader)));
    }
  }

  /** Release 0.5.0 has no leader timeout. */
  @SimulationTest(seeds = 6, mustReach = "only the leader has the timeout")
  void leasesDoNotOverlapIfSomeMembersLackTheLeaderTimeout(long seed) {
    String without = "troupe.replicated-log.leader-timeout = 0s";
    try (var sim = start(nodes(seed).nodeConfig("n2", without).nodeConfig("n3", without))) {
      sim.always("at most one lease is valid", () -> validLeases() <= 1);
      for (int round = 0; round < 4; round++) {
        var isolated = leader(sim, JOB);
        if (isolated.equals(sim.node("n1"))) {
          sim.reached("only the leader has the timeout");
        }
        long token = leases.getLast().token();
        others(sim, isolated).forEach(it -> sim.network().cut(isolated.id(), it.id()));
        others(sim, isolated).forEach(it -> sim.network().cut(it.id(), isolated.id()));
        sim.eventually(ofSeconds(3), "the job moves", () -> leases.getLast().token() > token);
        sim.network().healAll();
        sim.runFor(ofSeconds(3));
      }
    }
  }

  @SimulationTest(seeds = 3)
  void jobLeavesALeaderThatIsTooSlowToHoldALease(long seed) {
    try (var sim = start(nodes(seed))) {
      var slow = leader(sim, JOB);
      long token = leases.getLast().token();
      for (var other : others(sim, slow)) {
        var link = sim.network().settings(slow.id(), other.id());
        sim.network().link(slow.id(), other.id(), link.withLatency(Latency.fixed(ofMillis(900))));
      }
      sim.eventually(ofSeconds(15), "the job moves", () -> leases.getLast().token() > token);
    }
  }
}
