package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.up.DemoCluster;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Target;
import dev.troupe.mutants.ProjectCopy;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.simulation.fault.ProcessFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * How long nobody leads when the leader is paused, by the settings of each kind of cluster: in the
 * simulation's time, which no busy machine lengthens.
 */
class SuccessionTest {

  @BeforeAll
  static void isInstalled() {
    System.setProperty("troupe.home", ProjectCopy.HOME.toString());
  }

  @AfterAll
  static void isNot() {
    System.clearProperty("troupe.home");
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(
      value = DemoCluster.class,
      names = {"INVOICES", "REGISTERS", "COORDINATION"})
  void successorLeadsWithinASecond(DemoCluster play, @TempDir Path folder) throws Exception {
    int nodes = play == DemoCluster.REGISTERS ? 5 : 3;
    var script = script(play, nodes, folder);
    var run = ScenarioRunner.pattern(script, SimulatedStage.fast(), 1).result().recording();
    var millis = successions(run.events());
    assertThat(millis).isNotEmpty();
    // Where two stand for election at a time, it takes another round.
    assertThat(millis.stream().sorted().toList().get(millis.size() / 2))
        .as("the median of %s ms", millis)
        .isLessThan(1_000);
  }

  private static Script script(DemoCluster play, int nodes, Path folder) throws IOException {
    Files.writeString(folder.resolve("paused.conf"), play.script(nodes, eachInTurn(nodes)));
    return Scripts.named("paused", folder);
  }

  /** Among them is the leader, once at least. */
  private static List<Fault> eachInTurn(int nodes) {
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(
            node ->
                new Fault(
                    new Fault.At(Duration.ofSeconds(3L * node)),
                    new Fault.OnNodes(new Target.Node(node), ProcessFault.PAUSE),
                    Optional.of(Duration.ofSeconds(2)),
                    0))
        .toList();
  }

  /** In milliseconds, of all groups. */
  private static List<Long> successions(List<TraceEvent> events) {
    Map<String, String> leaders = new HashMap<>();
    Map<String, Long> paused = new HashMap<>();
    var found = new ArrayList<Long>();
    for (TraceEvent event : events) {
      if (event.what().equals("leader-elected")) {
        String group = event.text("group");
        leaders.put(group, event.node());
        Long since = paused.remove(group);
        if (since != null) {
          found.add((event.atMicros() - since) / 1_000);
        }
      } else if (event.what().equals("paused")) {
        leaders.forEach(
            (group, leader) -> {
              if (leader.equals(event.node())) {
                paused.put(group, event.atMicros());
              }
            });
      }
    }
    return found;
  }
}
