package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.scenarios.raft.Registering;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The replicated log alone, on three real JVMs: its leader is cut off, and killed. */
@Tag("cluster")
@Timeout(300)
class RegisteringClusterTest {

  @TempDir Path folder;

  @Test
  void acknowledgedWritesSurviveTheLeader() {
    var script = Scripts.named("leader-crash", ScriptsTest.FOLDER).withNodes(3);
    // Only the second crash outlasts the 4 s after which writes-go-on counts writes.
    var checked =
        ClusterRun.holds(
            Registering.job(), script.withFaults(script.faults().subList(2, 4)), folder);
    assertThat(checked.reached())
        .allSatisfy((what, count) -> assertThat(count).as(what).isPositive());
    assertThat(checked.figures()).containsKey("next-leader-after-crash-worst-ms");
  }
}
