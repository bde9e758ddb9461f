package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.cluster.ClusterWorld;
import dev.troupe.scenarios.coordination.Coordinating;
import dev.troupe.scenarios.stage.Clusters;
import dev.troupe.simulation.fault.LinkRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pekko's split-brain resolver asks for our lease which side of a cut goes on, on real JVMs. */
@Tag("cluster")
@Timeout(300)
class LeaseMajorityTest {

  private static final Duration LIMIT = Duration.ofSeconds(90);

  private static final String RESOLVER =
      """
      pekko.cluster.split-brain-resolver {
        active-strategy = lease-majority
        lease-majority { lease-implementation = troupe.lease, acquire-lease-delay-for-minority = 1s }
        stable-after = 4s
      }
      """;

  @TempDir Path folder;

  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void sideWithoutTheLeaseStopsAndTheOtherContinues() {
    var spec = Clusters.spec(folder, Coordinating.locking(), 3);
    spec = spec.withExtra(ConfigFactory.parseString(RESOLVER).withFallback(spec.extra()));
    try (var world = ClusterWorld.open(spec, System.out::println, new SplittableRandom(1))) {
      world.onTrace(events::add);
      world.start();
      link(world, new LinkRule.Drop());
      await(world, () -> !restarted().isEmpty());
      link(world, new LinkRule.Pass());
      await(world, () -> count("node-ready") == 4);
      assertThat(restarted()).containsExactly("node-3 downed");
    }
    Processes.assertNoneLeft();
  }

  /** Between node-3 and the others. */
  private static void link(ClusterWorld world, LinkRule rule) {
    for (String other : List.of("node-1", "node-2")) {
      world.link("node-3", other, rule);
      world.link(other, "node-3", rule);
    }
  }

  private List<String> restarted() {
    return events.stream()
        .filter(event -> event.what().equals("node-restarted"))
        .map(event -> event.node() + " " + event.text("reason"))
        .toList();
  }

  private long count(String what) {
    return events.stream().filter(event -> event.what().equals(what)).count();
  }

  private static void await(ClusterWorld world, BooleanSupplier condition) {
    assertThat(world.runUntil(condition, LIMIT)).isTrue();
  }
}
