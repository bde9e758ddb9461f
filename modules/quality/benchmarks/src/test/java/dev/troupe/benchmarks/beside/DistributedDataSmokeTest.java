package dev.troupe.benchmarks.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs only Troupe's side, because Distributed Data needs extra JVM flags. */
@Tag("cluster")
@Timeout(120)
class DistributedDataSmokeTest {

  @TempDir Path folder;

  @Test
  void writtenValuesCanBeRead() throws Exception {
    try (var nodes = DistributedDataMain.nodes(folder)) {
      var ours = DistributedDataMain.ours(nodes);
      var writing = ours.writing(1);
      var reading = ours.reading(1);
      for (int tries = 0;
          !writing.ask() || !reading.ask();
          tries++) { // until the replicas have finished copying
        assertThat(tries).isLessThan(100);
      }
      assertThat(writing.ask()).isTrue();
    }
  }
}
