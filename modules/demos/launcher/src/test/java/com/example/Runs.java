package com.example;

import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.Summary;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs scripts for these tests. */
final class Runs {
  private Runs() {}

  static Path file(Path folder, Class<?> workload, String rest) {
    String rate = rest.contains("workload.rate") ? "" : ", rate = 10/s";
    String nodes = rest.contains("nodes = ") ? "" : "nodes = 3\n";
    String text = nodes + "workload { kind = %s%s }\n".formatted(workload.getCanonicalName(), rate);
    try {
      return Files.writeString(folder.resolve("test.conf"), text + rest);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what the command would print at the end. */
  static String summary(Stage stage, Path folder, Class<?> workload, String rest) {
    Script script = Scripts.named(file(folder, workload, rest).toString(), folder);
    return Summary.of(ScenarioRunner.play(script, stage, 1, folder, "", line -> {}), false);
  }
}
