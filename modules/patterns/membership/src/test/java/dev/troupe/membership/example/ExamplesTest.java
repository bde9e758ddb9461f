package dev.troupe.membership.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.membership.phi.PhiAccrual;
import dev.troupe.membership.phi.PhiSettings;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Runs the examples of this module's manual page. */
class ExamplesTest {

  @Test
  void aDeadPeerIsFailed() {
    var heard = new ArrayList<String>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.heartbeat.nodes = [n1, n2, n3, n4, n5]")
            .nodes(5, node -> Watch.create(heard::add))
            .start()) {
      sim.runFor(Duration.ofSeconds(10));
      assertThat(heard).contains("n5 is HEALTHY").doesNotContain("n5 is SUSPECT");
      sim.node("n5").crash();
      sim.eventually(Duration.ofSeconds(10), "n5 is failed", () -> heard.contains("n5 is FAILED"));
    }
  }

  @Test
  void aLongSilenceIsSuspectAndAShortOneIsNot() {
    var peer = new PhiAccrual(PhiSettings.from(ConfigFactory.load()));
    for (int second = 0; second <= 60; second++) {
      peer.heartbeat(Duration.ofSeconds(second).toNanos());
    }

    assertThat(peer.phi(Duration.ofSeconds(63).toNanos())).isLessThan(1); // 3 s of silence
    assertThat(peer.phi(Duration.ofSeconds(69).toNanos())).isGreaterThan(8); // 9 s of silence
  }

  @Test
  void oldestMemberCleansUpAndThenItsSuccessor() {
    var heard = new ArrayList<String>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.gossip.contacts = [n1, n2]")
            .nodes(5, node -> Neighbors.join(node, heard::add))
            .start()) {
      sim.eventually(
          Duration.ofSeconds(60),
          "somebody tidies up, and all are known",
          () ->
              heard.contains("n5 is UP")
                  && heard.stream().anyMatch(line -> line.endsWith("tidies up")));
    }
  }
}
