package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sales and a rebuild, with a crash before each commit. */
class ViewCrashTest {

  private static void run(Tills tills) {
    tills.sell("ada", 100, 20, 3);
    tills.sell("bob", 5);
    tills.sim.runFor(Duration.ofSeconds(2));
    tills.view.rebuild();
    tills.sell("ada", 1_000, 2_000);
    tills.sim.runFor(Duration.ofSeconds(3));
    tills.sell("bob", 7);
  }

  @Tag("slow")
  @Test
  void eventIsAppliedOnceAfterACrashAtAnyCommit() throws Exception {
    int crash = 0;
    int commits = 1;
    while (crash < commits) {
      crash++;
      try (var tills = new Tills(crash, event -> {})) {
        tills.database.crashAt = crash;
        run(tills);
        tills.awaitAll(1);
        commits = tills.database.commits;
      }
    }
    assertThat(commits).isGreaterThan(15);
  }
}
