package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Target;
import dev.troupe.scenarios.heartbeat.Watching;
import dev.troupe.simulation.fault.ProcessFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pattern alone, on three real JVMs: one is paused for 3 s, then one is killed. */
@Tag("cluster")
@Timeout(300)
class WatchingClusterTest {

  @TempDir Path folder;

  private static Fault fault(int at, Fault.Action action, int lasts) {
    return new Fault(
        new Fault.At(Duration.ofSeconds(at)), action, Optional.of(Duration.ofSeconds(lasts)), 0);
  }

  @Test
  void pausedNodeIsNotFailedAndAKilledOneIsFoundByAllWithinThePromise() {
    var pause = new Fault.OnNodes(new Target.Node(1), ProcessFault.PAUSE);
    var crash = new Fault.OnNodes(new Target.Node(3), ProcessFault.CRASH);
    var script =
        Scripts.named("gc-pause", ScriptsTest.FOLDER)
            .withNodes(3)
            .withFaults(List.of(fault(1, pause, 3), fault(10, crash, 7)));
    var checked = ClusterRun.holds(Watching.job(), script, folder);
    assertThat(checked.figures().get("own-pauses").longValue()).isPositive();
    assertThat(ClusterRun.detail(checked, "nobody-failed-needlessly")).contains("gave 2 verdicts");
    assertThat(ClusterRun.detail(checked, "the-dead-are-found"))
        .startsWith("1 crashes, 2 detections checked");
  }
}
