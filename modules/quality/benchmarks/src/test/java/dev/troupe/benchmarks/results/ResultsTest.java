package dev.troupe.benchmarks.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {

  @Test
  void tablesAreTabSeparatedAndTheSetupIsAComment(@TempDir Path folder) throws IOException {
    var results = new Results("# Title\n\n1,000 keys.\n") {};
    results.table("| work | peer | rate |");
    results.line("| put, 256 clients | | %,d |", 1_234_567);
    Path file = folder.resolve("results.tsv");
    results.write(file);
    assertThat(file)
        .hasContent("# Title\n\n# 1,000 keys.\n\nwork\tpeer\trate\nput, 256 clients\t\t1234567\n");
  }
}
