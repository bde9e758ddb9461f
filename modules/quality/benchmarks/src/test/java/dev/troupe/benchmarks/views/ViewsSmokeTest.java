package dev.troupe.benchmarks.views;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the benchmark runs. */
@Tag("cluster")
@Timeout(120)
class ViewsSmokeTest {

  @TempDir Path folder;

  @Test
  void threeNodesBuildTheirViews() throws Exception {
    assertThat(ViewingNode.perSecond(folder.resolve("nodes"), 2_000)).isPositive();
  }
}
