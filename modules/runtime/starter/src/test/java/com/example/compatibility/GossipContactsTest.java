package com.example.compatibility;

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
  private static final String DISCARDED = "discards the members";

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

  @ParameterizedTest
  @ValueSource(strings = {"n1, n2, n3, n4", "n1, n3"})
  void clusterThatIsSplitByItsContactsStaysSplit(String before) {
    try (var nodes = start(before)) {
      setContacts(nodes, "n1, n2", "n1", "n2");
      setContacts(nodes, "n3, n4", "n3", "n4");

      for (int restart = 1; restart <= 2; restart++) {
        restartAll(nodes);
        assertThat(members(nodes, "n1")).containsExactly("n1", "n2");
        assertThat(members(nodes, "n3")).containsExactly("n3", "n4");
      }
      assertThat(nodes.warnings(DISCARDED)).hasSize(4);
    }
  }

  @Test
  void membersThatLeftWithTheirOwnContactDoNotReturn() {
    try (var nodes = start("n1")) {
      var leaving = List.of(nodes.sim.node("n3"), nodes.sim.node("n4"));
      for (var node : leaving) {
        node.stop();
        nodes.sim.eventually(Nodes.TIMEOUT, "an exit", () -> !node.isUp());
      }
      setContacts(nodes, "n4", "n3", "n4");
      leaving.forEach(it -> it.restart());
      nodes.sim.eventually(Nodes.TIMEOUT, "a cluster", nodes.sim.cluster()::isWhole);
      nodes.sim.runFor(ofSeconds(60));

      assertThat(members(nodes, "n4")).containsExactly("n3", "n4");
      assertThat(members(nodes, "n1")).containsExactly("n1", "n2");
    }
  }

  /** Only its stored members lead n4 back, because the others have seen it leave. */
  @ParameterizedTest
  @ValueSource(strings = {"n3, n2", "n2, n3, n9", "n2, n9", "n2", "mistyped", "n2, n4", "n4"})
  void memberRejoinsThroughItsStoredMembersIfNoContactAnswers(String contacts) {
    try (var nodes = start("n2, n3")) {
      for (String name : List.of("n4", "n3", "n2")) {
        nodes.sim.node(name).stop();
        nodes.sim.eventually(Nodes.TIMEOUT, "an exit", () -> !nodes.sim.node(name).isUp());
      }
      setContacts(nodes, contacts, "n4");
      nodes.sim.node("n4").restart();
      for (int seconds = 0; seconds < 45; seconds += 5) {
        nodes.sim.runFor(ofSeconds(5));
        assertThat(nodes.await("n4", it -> Membership.get(it).current()).leader())
            .isNotEqualTo(Optional.of("n4"));
      }

      assertThat(members(nodes, "n4")).containsExactly("n1", "n4");
      assertThat(nodes.warnings(DISCARDED)).isEmpty();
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
