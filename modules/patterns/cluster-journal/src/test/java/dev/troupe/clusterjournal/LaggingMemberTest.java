package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LaggingMemberTest {

  private final Carts carts = new Carts();

  /** The entries that it lacks were compacted, and afterwards the majority depends on it. */
  @Tag("slow")
  @Test
  void nodeThatWasDownForLongCatchesUpAndFormsAMajority() {
    var world =
        carts
            .world(1, 3)
            .config("troupe.cluster-journal.max-catch-up-log = 0")
            .onExit((node, why) -> node.restart());
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(30));
      sim.node("n3").kill();
      carts.fill(sim, Duration.ofSeconds(120));
      sim.runFor(Duration.ofSeconds(130));
      sim.node("n3").restart();
      sim.runFor(Duration.ofSeconds(60));
      sim.node("n1").kill();
      var before = new TreeMap<>(carts.heard);
      assertThat(before).hasSize(10);
      sim.runFor(Duration.ofSeconds(60));
      carts.fill(sim, Duration.ofSeconds(6));
      sim.runFor(Duration.ofSeconds(40));
      before.forEach((cart, pieces) -> assertThat(carts.heard.get(cart)).isGreaterThan(pieces));
    }
  }
}
