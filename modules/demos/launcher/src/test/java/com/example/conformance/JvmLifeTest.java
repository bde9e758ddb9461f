package com.example.conformance;

import dev.troupe.scenarios.stage.ClusterStage;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class JvmLifeTest {

  @Test
  void everyPatternSurvivesTheWholeLife(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
    var cluster = new Deployment(new ClusterStage(), 1, Optional.of(folder));

    Life.run(cluster, 1, folder, Life.Event.values());
  }
}
