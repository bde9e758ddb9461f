package dev.troupe.mutants;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.scenarios.sweep.SweepWorker;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** Runs the seeds of a scenario on mutated or unmodified classes, until the first one fails. */
final class SweepKiller {

  private SweepKiller() {}

  /**
   * @param mutated classes that come first on the class path; none for the unmodified code
   * @param folder the directory for the log
   */
  static KillerRun run(
      Path root, Killer.OfSweep killer, List<Path> mutated, Duration limit, Path folder)
      throws IOException {
    Path script = root.resolve("conf/scenarios").resolve(killer.script() + ".conf");
    var main = List.of(SweepWorker.class.getName(), script.toString());
    var scenarios = new BuiltModule(root, "scenarios");
    var java = ChildJvm.java(scenarios, mutated, main, folder.resolve("log"));
    try (var child = ChildJvm.start(java, limit)) {
      var seeds = child.process().outputWriter();
      var answers = child.process().inputReader();
      for (long seed = killer.first(); seed <= killer.last(); seed++) {
        String line = play(seed, seeds, answers);
        if (line == null) {
          return ended(child, killer, limit, seed);
        }
        KillerRun run = verdictOf(JSON.readTree(line), killer.script(), seed);
        if (run instanceof KillerRun.Failed) {
          return run;
        }
      }
      return new KillerRun.Passed();
    }
  }

  /** Returns the worker's one-line reply, or null if the worker has exited. */
  private static String play(long seed, BufferedWriter seeds, BufferedReader answers) {
    try {
      seeds.write(seed + "\n");
      seeds.flush();
      return answers.readLine();
    } catch (IOException ended) {
      return null;
    }
  }

  private static KillerRun ended(ChildJvm child, Killer killer, Duration limit, long seed) {
    return child.wasLate()
        ? new KillerRun.Hung(
            "%s was at seed %d after %d s".formatted(killer, seed, limit.toSeconds()))
        : new KillerRun.NotRun(
            "%s: its JVM exited while running seed %d; see the log".formatted(killer, seed));
  }

  private static KillerRun verdictOf(JsonNode outcome, String script, long seed) {
    if (outcome.has("defect")) {
      return new KillerRun.Failed(
          "the simulation of " + script, OptionalLong.of(seed), outcome.path("defect").asText());
    }
    for (JsonNode check : outcome.path("pattern").path("checks")) {
      if (check.path("verdict").asText().equals("broken")) {
        return new KillerRun.Failed(
            check.path("name").asText() + " in " + script,
            OptionalLong.of(seed),
            check.path("detail").asText());
      }
    }
    return new KillerRun.Passed();
  }
}
