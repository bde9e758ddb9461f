package dev.troupe.scenarios.diagrams;

import dev.troupe.core.GeneratedPages;
import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.ScenarioRunner.CompletedRun;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.ScriptsTest;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.scenarios.sweep.SeedOneRuns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Regenerates the manual's sequence diagrams from simulated runs. {@code
 * src/test/diagrams/PAGE.txt} has these paragraphs: the scenario, an {@link Excerpt} of the twin's
 * run, and one or more of the pattern's run, each under a caption. A number after the scenario
 * keeps only that many of its faults, for a shorter run. {@code -Dpages=REGEX} selects pages. The
 * logs to choose steps from are written to {@code target/diagrams}.
 */
@Tag("slow")
@Tag("sweep")
class DiagramsTest {

  private static final int MAX_SEED = 8;
  private static final Duration SHORT_SETTLE = Duration.ofSeconds(15);
  private static final Path EXCERPTS = Path.of("src/test/diagrams");

  private record StageWithTraffic(Stage stage) implements Stage {
    @Override
    public String world() {
      return stage.world();
    }

    @Override
    public String stamped(Duration now, String line) {
      return line;
    }

    @Override
    public Scene open(Side side, Consumer<String> progress) {
      var scene = stage.open(side, progress);
      scene.world().watchMessages();
      return scene;
    }
  }

  static List<String> pages() throws IOException {
    try (var files = Files.list(EXCERPTS)) {
      return files
          .map(file -> file.getFileName().toString().replace(".txt", ""))
          .filter(name -> name.matches(System.getProperty("pages", ".*")))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void pageShowsWhatTheSimulationDoes(String name) throws IOException {
    String[] parts = Files.readString(EXCERPTS.resolve(name + ".txt")).split("\n\n");
    var script = script(parts[0].split(" "));
    boolean isWhole = !parts[0].contains(" ");
    var twin = logs(name + ".twin", seed -> run(script, isWhole, true, seed));
    var pattern = logs(name + ".pattern", seed -> run(script, isWhole, false, seed));
    var drawn = new StringBuilder("\nExcerpts from a simulated run of `" + script.name() + "`. ");
    for (int part = 1; part < parts.length; part++) {
      drawn.append(draw(parts[part], name, part == 1 ? twin : pattern));
    }
    GeneratedPages.assertShows(name, DiagramsTest.class, drawn.toString());
  }

  private static CompletedRun run(Script script, boolean isWhole, boolean isTwin, long seed) {
    var stage = new StageWithTraffic(SimulatedStage.fast());
    CompletedRun run =
        isTwin
            ? ScenarioRunner.twin(script, stage, seed)
            : ScenarioRunner.pattern(script, stage, seed);
    if (isWhole && seed == 1) {
      SeedOneRuns.offer(script, isTwin, run);
    }
    return run;
  }

  private static Script script(String[] words) {
    var whole = Scripts.named(words[0], ScriptsTest.FOLDER);
    return words.length == 1
        ? whole
        : new Script(
            whole.name(),
            whole.patterns(),
            whole.story(),
            whole.nodes(),
            whole.workload(),
            whole.settings(),
            whole.faults().subList(0, Integer.parseInt(words[1])),
            whole.duration(),
            SHORT_SETTLE,
            whole.expect(),
            whole.reached(),
            whole.twin(),
            whole.source());
  }

  /** Returns the log of each seed's run. A seed is run at most once. */
  private static LongFunction<List<RunLog.Line>> logs(String name, LongFunction<CompletedRun> run) {
    var logs = new HashMap<Long, List<RunLog.Line>>();
    return seed -> logs.computeIfAbsent(seed, it -> log(name + "." + it, run.apply(it)));
  }

  private static List<RunLog.Line> log(String name, CompletedRun run) {
    var log = RunLog.of(run.result().recording());
    try {
      Files.write(
          Files.createDirectories(Path.of("target/diagrams")).resolve(name + ".log"),
          log.stream().map(line -> line.seconds() + " " + line.text()).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return log;
  }

  /** Draws the first seed's run that contains the steps, since some need a rare timing. */
  private static String draw(String paragraph, String name, LongFunction<List<RunLog.Line>> logs) {
    var failure = new AssertionError(name + ": no seed up to " + MAX_SEED + " has the steps");
    for (long seed = 1; seed <= MAX_SEED; seed++) {
      var log = logs.apply(seed);
      try {
        return draw(paragraph, log);
      } catch (AssertionError missing) {
        failure.addSuppressed(missing);
      }
    }
    throw failure;
  }

  private static String draw(String paragraph, List<RunLog.Line> log) {
    var lines = paragraph.lines().toList();
    String steps =
        Excerpt.draw(lines.subList(1, lines.size()), log)
            .replace("; ", "\n  ")
            .replace("node-", "n")
            .replaceAll("client-\\d+/", "v");
    return lines.getFirst() + "\n\n```mermaid\nsequenceDiagram\n" + steps + "```\n\n";
  }
}
