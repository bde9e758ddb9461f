package dev.troupe.consensus.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.paxos.Paxos;
import dev.troupe.consensus.quorum.Majority;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The examples of this module's manual page, run. */
class ExamplesTest {

  private static SortedSet<NodeId> nodes(String... names) {
    return new TreeSet<>(Stream.of(names).map(NodeId::new).toList());
  }

  @Test
  void onlyOneSideOfASplitDecides() {
    var quorum = new Majority(nodes("a", "b", "c", "d", "e")); // the configured voters
    assertThat(quorum.size()).isEqualTo(3);

    // After a partition, each side checks whether the nodes it can reach are a quorum.
    assertThat(quorum.isMetBy(nodes("a", "b"))).isFalse();
    assertThat(quorum.isMetBy(nodes("c", "d", "e"))).isTrue();

    // The larger side cannot tolerate another failure.
    assertThat(quorum.margin(nodes("c", "d", "e"))).isZero();
  }

  @Test
  void newLeaderIsElectedAfterACrash() {
    var heard = new ArrayList<String>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1, n2, n3]")
            .nodes(3, node -> Election.create(node, line -> heard.add(node.id() + ": " + line)))
            .start()) {
      sim.eventually(Duration.ofSeconds(30), "one leads", () -> leader(heard).isPresent());
      String leader = leader(heard).orElseThrow();
      sim.node(leader).crash();
      heard.clear();
      sim.eventually(Duration.ofSeconds(30), "another leads", () -> leader(heard).isPresent());
      assertThat(leader(heard)).isNotEqualTo(Optional.of(leader));
    }
  }

  private static Optional<String> leader(List<String> heard) {
    return heard.stream()
        .filter(line -> line.contains("I lead"))
        .map(line -> line.split(":")[0])
        .findFirst();
  }

  @Test
  void aGroupAgreesOnTheLastWord() {
    var heard = new ArrayList<String>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1, n2, n3]")
            .nodes(3, node -> Words.create(node, heard::add))
            .start()) {
      sim.eventually(
          Duration.ofSeconds(30),
          "all reads are answered",
          () -> heard.stream().filter(it -> it.startsWith("the word is")).count() == 12);
      // Only the bounded and the local reads of the two followers may be stale.
      assertThat(heard).filteredOn("the word is hello"::equals).hasSizeGreaterThanOrEqualTo(8);
      sim.eventually(
          Duration.ofSeconds(5),
          "a member reports its marks",
          () -> heard.stream().anyMatch(it -> it.matches("committed up to [1-9].*")));
    }
  }

  @Test
  void oneSeatGoesToOnePassenger() {
    var answers = new ArrayList<Paxos.Answer>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.paxos.quorum.voters = [n1, n2, n3]")
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          Seat.claim(
                                  context.getSystem(),
                                  Seat.start(context),
                                  "passenger of " + node.id())
                              .thenAccept(answers::add);
                          return Behaviors.empty();
                        }))
            .start()) {
      sim.eventually(Duration.ofSeconds(30), "all know", () -> answers.size() == 3);
      assertThat(answers)
          .hasOnlyElementsOfType(Paxos.Chosen.class)
          .containsOnly(answers.getFirst());
    }
  }
}
