package com.example.guides.upgrade;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.junit.SimulationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

class UpgradeTest {
  static final Path JAR = Path.of(System.getProperty("previous.jar", "target/test-classes"));
  static final Release OLD = Release.loadMain("1.0.0", JAR, "com.example.guides.upgrade.Main");
  static final Release NEW = Release.ofMain("1.1.0", () -> Main.main(new String[0]));

  static CompletionStage<Long> mail(ActorSystem<?> node, String id) {
    return CoordinationService.get(node).jobQueue("mails", String.class).enqueue("Hello " + id);
  }

  @SimulationTest(seeds = 1)
  void upgradeAndRollbackKeepTheClusterHealthy(long seed) {
    var check = ClusterCheck.of(NEW).previousRelease(OLD);
    check.workload(List.of("ada", "bob"), UpgradeTest::mail).run(seed);
  }
}
