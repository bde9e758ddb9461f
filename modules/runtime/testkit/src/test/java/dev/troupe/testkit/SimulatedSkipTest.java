package dev.troupe.testkit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class SimulatedSkipTest {
  private static final String CLUSTER =
      """
      include required(classpath("troupe.conf"))
      include required(classpath("troupe-failover.conf"))
      troupe.voters = [n1, n2, n3]
      """;

  /** Every node starts the same sagas, which is idempotent. */
  private static Behavior<Void> application(Timeline timeline) {
    return Behaviors.setup(
        context -> {
          var sagas = timeline.start(context.getSystem());
          List.of(4, 1, 2).forEach(days -> sagas.start("s" + days, days));
          return Behaviors.empty();
        });
  }

  @SimulationTest(seeds = 2)
  void clusterSkipsDaysInOrderAcrossACrash(long seed) {
    var timeline = new Timeline();
    var world = Simulation.seeded(seed).config(CLUSTER);
    try (var sim = world.nodes(3, node -> application(timeline)).start()) {
      sim.runFor(ofSeconds(10));

      sim.skip(ofHours(30));
      assertThat(timeline.lines).containsExactly("woke 1");
      sim.node("n1").kill();
      sim.skip(ofDays(10));

      assertThat(timeline.lines).isEqualTo(Timeline.IN_ORDER);
      assertThat(sim.time()).isLessThan(ofMinutes(2));
    }
  }

  @SimulationTest(seeds = 1)
  void singleNodeSkipsOnTheEmbeddedJournal(long seed) {
    var timeline = new Timeline();
    var world =
        Simulation.seeded(seed)
            .config("troupe.voters = [n1], troupe.saga { shards = 1, max-resident-sagas = 2 }");
    try (var sim = world.nodes(1, node -> application(timeline)).start()) {
      sim.runFor(ofSeconds(10));

      sim.skip(ofDays(10));

      assertThat(timeline.lines).isEqualTo(Timeline.IN_ORDER);
    }
  }
}
