package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.scenarios.stage.ClusterStage;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class JvmApplicationTest extends BothWorlds {
  @Override
  Stage stage() {
    return new ClusterStage();
  }

  @Test
  void actorThatFailsBeforeTheClientsBeginBreaksTheRun() {
    assertThat(run(Tally.class, "settings.tally.mistake = helper, expect = [nothing-lost]"))
        .containsPattern("✗ no-exceptions .*in the helper, at .*Tally.java:\\d+");
  }

  /** Inside JUnit's temporary folders, a node would not watch its journal's folder at all. */
  @Test
  void journalThatWasNeverOpenedIsNotReportedAsDeleted() throws IOException {
    Path own = Files.createTempDirectory(Path.of("target"), "unopened");

    assertThat(Runs.summary(stage(), own, Tally.class, "expect = [nothing-lost]")).contains(HOLDS);
    assertThat(own.resolve("application/node-1/output.log")).content().doesNotContain("deleted");
  }
}
