package com.example.compatibility;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.membership.Membership;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gossip members restart with other contacts, while all of them stay in one Pekko cluster. */
@Tag("slow")
class GossipContactsTest {

  private static Nodes start(String contacts) {
    var nodes = new Nodes(4, "troupe.gossip.contacts = [%s]".formatted(contacts), system -> {});
    nodes.sim.runFor(ofSeconds(15));
    assertThat(members(nodes, "n3")).containsExactly("n1", "n2", "n3", "n4");
    return nodes;
  }

  private static List<String> members(Nodes nodes, String node) {
    return nodes.await(node, it -> Membership.get(it).current()).members().stream()
        .map(Membership.Member::node)
        .toList();
  }

  private static void setContacts(Nodes nodes, String contacts, String... names) {
    for (String name : names) {
      nodes.sim.node(name).configure("troupe.gossip.contacts = [%s]".formatted(contacts));
    }
  }

  private static void restartAll(Nodes nodes) {
    nodes.sim.nodes().forEach(it -> it.crash());
    nodes.sim.nodes().forEach(it -> it.restart());
    nodes.sim.eventually(Nodes.TIMEOUT, "a cluster", nodes.sim.cluster()::isWhole);
    nodes.sim.runFor(ofSeconds(60));
  }

  /**
   * Its contacts cannot tell this from a deliberate split, so a member keeps its stored members.
   */
  @Test
  void replacingTheOnlyContactKeepsOneCluster() {
    try (var nodes = start("n2")) {
      stop(nodes, "n4");
      nodes.sim.node("n4").disk().replace();
      stop(nodes, "n2");
      setContacts(nodes, "n4", "n3", "n4");
      nodes.sim.node("n4").restart();
      nodes.sim.runFor(ofMinutes(2));
      stop(nodes, "n3");
      nodes.sim.node("n3").restart();
      nodes.sim.runFor(ofMinutes(2));

      assertThat(members(nodes, "n1")).containsExactly("n1", "n3", "n4");
    }
  }

  private static void stop(Nodes nodes, String name) {
    nodes.sim.node(name).stop();
    nodes.sim.eventually(Nodes.TIMEOUT, "an exit", () -> !nodes.sim.node(name).isUp());
  }

  /** Only its stored members lead n4 back, because the others have seen it leave. */
  @ParameterizedTest
  @ValueSource(strings = {"n3, n2", "n2, n3, n9", "n2, n9", "n2", "mistyped", "n2, n4", "n4"})
  void memberRejoinsThroughItsStoredMembersIfNoContactAnswers(String contacts) {
    try (var nodes = start("n2, n3")) {
      List.of("n4", "n3", "n2").forEach(name -> stop(nodes, name));
      setContacts(nodes, contacts, "n4");
      nodes.sim.node("n4").restart();
      for (int seconds = 0; seconds < 45; seconds += 5) {
        nodes.sim.runFor(ofSeconds(5));
        assertThat(nodes.await("n4", it -> Membership.get(it).current()).leader())
            .isNotEqualTo(Optional.of("n4"));
      }

      assertThat(members(nodes, "n4")).containsExactly("n1", "n4");
    }
  }

  @Test
  void membersWithEntirelyNewContactsJoinThroughThose() {
    try (var nodes = start("n1, n2")) {
      setContacts(nodes, "n3, n4", "n1", "n2", "n3", "n4");
      restartAll(nodes);

      assertThat(members(nodes, "n1")).containsExactly("n1", "n2", "n3", "n4");
    }
  }
}
