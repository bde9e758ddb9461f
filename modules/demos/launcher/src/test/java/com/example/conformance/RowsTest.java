package com.example.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowsTest {
  private static final Path CATALOG =
      Path.of("../../cli/src/main/resources/dev/troupe/cli/patterns.tsv");

  @Test
  void eachPatternOfTheCatalogHasOneRowOrAReason() throws IOException {
    List<String> catalog =
        Files.readAllLines(CATALOG).stream().map(line -> line.split("\t", -1)[1]).toList();

    assertThat(
            Stream.concat(
                Rows.all().stream().flatMap(row -> row.patterns().stream()),
                Rows.REASONS_FOR_NO_ROW.keySet().stream()))
        .containsExactlyInAnyOrderElementsOf(catalog);
  }
}
