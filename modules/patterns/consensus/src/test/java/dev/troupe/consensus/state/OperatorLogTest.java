package dev.troupe.consensus.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Seat.Reserve;
import dev.troupe.core.extension.Troupe;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** What an operator reads when a group's nodes fail. */
class OperatorLogTest {

  private int read;

  private static Simulation group(long seed) {
    return Simulation.seeded(seed)
        .config("troupe.replicated-log.voters = [n1, n2, n3]")
        .nodes(3, node -> guardian())
        .start();
  }

  private static Behavior<StateClient.Message> guardian() {
    return Behaviors.setup(
        context -> {
          var system = context.getSystem();
          var settings = ReplicatedLogSettings.from(system.settings().config(), "seats");
          return Seats.GROUP.create(Troupe.get(system).node(), settings, true);
        });
  }

  /** Runs the simulation, and returns the new lines. */
  private List<String> linesOfNext(int seconds, Simulation sim) {
    List<String> all = sim.runFor(ofSeconds(seconds)).log();
    var fresh = all.subList(read, all.size());
    read = all.size();
    return fresh;
  }

  private static SimulatedNode leader(Simulation sim) {
    return sim.node(
        sim.events().stream()
            .filter(event -> event.what().equals("leader-elected"))
            .toList()
            .getLast()
            .node());
  }

  private static List<SimulatedNode> followers(Simulation sim) {
    return sim.nodes().stream().filter(node -> node != leader(sim)).toList();
  }

  private static List<Outcome<Seat.Reserved>> reserve(SimulatedNode node, String seat) {
    var outcomes = new ArrayList<Outcome<Seat.Reserved>>();
    node.call(
        "reserve",
        system ->
            StateGroup.ask(
                    system, system.unsafeUpcast(), new Reserve(seat, "r", 60_000), ofSeconds(3))
                .thenAccept(outcomes::add));
    return outcomes;
  }

  /**
   * The manual shows these logs in full. Numbers may differ, since any change of timing moves them.
   */
  private static void assertIsInTheManual(List<String> lines) throws IOException {
    var block = new StringBuilder("```text\n");
    lines.forEach(line -> block.append(line.strip().replaceFirst("\\S+ ", "")).append('\n'));
    String page = Files.readString(Path.of("../../docs/operate/monitoring.md"));
    assertThat(page.replaceAll("\\d+", "0").contains((block + "```").replaceAll("\\d+", "0")))
        .as("docs/operate/monitoring.md shows%n%s", block)
        .isTrue();
  }

  @Test
  void logOfALeaderKillIsAsTheManualShows() throws IOException {
    try (var sim = group(1)) {
      linesOfNext(10, sim);
      var killed = leader(sim);
      killed.kill();
      sim.runFor(ofSeconds(20));
      killed.restart();

      assertIsInTheManual(linesOfNext(10, sim));
    }
  }

  @Test
  void nodeThatStartsBeforeTheOthersReportsNoLostQuorumAtFirst() {
    try (var sim = group(1)) {
      linesOfNext(10, sim);
      sim.nodes().forEach(SimulatedNode::kill);
      sim.node("n1").restart();

      assertThat(linesOfNext(9, sim)).noneMatch(line -> line.contains("has no quorum"));
      assertThat(linesOfNext(4, sim)).anyMatch(line -> line.contains("waiting for n2, n3"));
    }
  }

  @SimulationTest(seeds = 3)
  void nodeThatFindsTheLeaderLastReportsNoStalledElection(long seed) {
    try (var sim = group(seed)) {
      linesOfNext(10, sim);
      var restarted = followers(sim).getFirst();
      restarted.kill();
      sim.network().cut(leader(sim).id(), restarted.id());
      var joining = sim.network().cut(followers(sim).getLast().id(), restarted.id());
      sim.after(ofSeconds(7), joining::heal);
      restarted.restart();

      assertThat(linesOfNext(15, sim)).noneMatch(line -> line.contains("has known no leader"));
      assertThat(linesOfNext(10, sim)).anyMatch(line -> line.contains("has known no leader"));
    }
  }

  @Test
  void logOfALostQuorumIsAsTheManualShows() throws IOException {
    try (var sim = group(1)) {
      linesOfNext(10, sim);
      var killed = followers(sim);
      killed.forEach(SimulatedNode::kill);
      sim.runFor(ofSeconds(90));
      killed.getFirst().restart();

      assertIsInTheManual(linesOfNext(10, sim));
    }
  }

  @SimulationTest(seeds = 5)
  void healthyGroupLogsNothingAndALeaderKillIsNoError(long seed) {
    try (var sim = group(seed)) {
      linesOfNext(10, sim);
      reserve(leader(sim), "1a");
      assertThat(linesOfNext(30, sim)).isEmpty();

      var killed = leader(sim);
      killed.kill();

      assertThat(linesOfNext(20, sim))
          .anyMatch(line -> line.contains(killed + " does not respond"))
          .noneMatch(line -> line.contains("ERROR"));
    }
  }

  @SimulationTest(seeds = 5)
  void survivingFollowerNamesTheMissingVotersInItsLogAndErrors(long seed) {
    try (var sim = group(seed)) {
      sim.runFor(ofSeconds(10));
      var survivor = followers(sim).getFirst();
      var killed = sim.nodes().stream().filter(node -> node != survivor).toList();
      String waiting = "waiting for %s, %s".formatted(killed.get(0), killed.get(1));
      killed.forEach(SimulatedNode::kill);
      sim.runFor(ofSeconds(2));
      var outcomes = reserve(survivor, "1a");
      sim.runFor(ofSeconds(5));

      assertThat(sim.log().getLast())
          .contains(survivor + " ERROR Group seats has no quorum: " + waiting);
      assertThat(outcomes)
          .containsExactly(
              new NotDone<>(
                  "no leader of the group has answered (group seats is " + waiting + ")"));

      killed.forEach(SimulatedNode::restart);
      assertThat(sim.runFor(ofSeconds(10)).log())
          .anyMatch(line -> line.contains(survivor + " INFO  Group seats has a quorum again"));
    }
  }

  @Test
  void followerWithAStalledDiskLagsAndCatchesUp() {
    try (var sim = group(1)) {
      linesOfNext(10, sim);
      var slow = followers(sim).getFirst();
      slow.disk().slow(5_000);
      sim.after(ofSeconds(12), () -> slow.disk().slow(1));
      var leader = leader(sim);
      IntStream.range(0, 16)
          .forEach(i -> sim.after(ofMillis(500 * i), () -> reserve(leader, i + "a")));

      assertThat(linesOfNext(40, sim))
          .anyMatch(line -> line.contains(slow + " WARN  Journal troupe.journal took"))
          .filteredOn(line -> line.contains("Group seats"))
          .satisfiesExactly(
              line -> assertThat(line).contains(slow + " responds, but is behind the leader"),
              line -> assertThat(line).contains(slow + " has caught up"));
    }
  }

  @Test
  void newGroupNamesTheInitialVoterThatItWaitsFor() {
    try (var sim = group(1)) {
      sim.node("n3").kill();

      assertThat(linesOfNext(30, sim))
          .hasSize(2)
          .allMatch(
              line -> line.contains("cannot start without all its initial voters: waiting for n3"));
      assertThat(sim.log()).noneMatch(line -> line.contains(" WARN "));
      assertThat(linesOfNext(30, sim)).hasSize(2).allMatch(line -> line.contains("WARN"));
    }
  }
}
