package dev.troupe.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Target;
import dev.troupe.scenarios.Scripts;
import dev.troupe.simulation.fault.ProcessFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SavedScenarioTest {

  @BeforeAll
  static void setHome() {
    System.setProperty("troupe.home", "../..");
  }

  @AfterAll
  static void clearHome() {
    System.clearProperty("troupe.home");
  }

  @ParameterizedTest
  @EnumSource
  void savedScriptHasAsManyNodesAsTheCluster(DemoCluster demo, @TempDir Path folder)
      throws IOException {
    var second = Duration.ofSeconds(1);
    var kill =
        new Fault(
            new Fault.At(second),
            new Fault.OnNodes(new Target.Node(7), ProcessFault.KILL),
            Optional.of(second),
            0);
    Files.writeString(folder.resolve("by-hand.conf"), demo.script(7, List.of(kill)));

    var saved = Scripts.named("by-hand", folder);

    assertThat(saved.nodes()).isEqualTo(7);
    assertThat(saved.faults()).map(Fault::text).containsExactly("kill node-7 for 1s at 1s");
  }
}
