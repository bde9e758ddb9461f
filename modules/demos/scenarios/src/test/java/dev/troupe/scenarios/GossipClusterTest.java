package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Target;
import dev.troupe.scenarios.gossip.Gossiping;
import dev.troupe.simulation.fault.ProcessFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pattern alone, on five real JVMs that sign: one lies, and one is killed. */
@Tag("cluster")
@Timeout(300)
class GossipClusterTest {

  @TempDir Path folder;

  @Test
  void killedMemberFailsAndRejoinsAndForgedGossipIsIgnored() {
    var crash =
        new Fault(
            new Fault.At(Duration.ofSeconds(1)),
            new Fault.OnNodes(new Target.Node(3), ProcessFault.CRASH),
            Optional.of(Duration.ofSeconds(11)),
            0);
    var script = Scripts.named("poison", ScriptsTest.FOLDER).withFaults(List.of(crash));
    var checked = ClusterRun.holds(Gossiping.poisoned(), script, folder);
    assertThat(checked.figures().get("seen-failed").longValue()).isPositive();
    assertThat(checked.figures().get("lies").longValue()).isPositive();
    assertThat(checked.figures().get("refused").longValue()).isPositive();
  }
}
