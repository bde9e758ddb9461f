package dev.troupe.scenarios.diagrams;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.ScenarioRunner.CompletedRun;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.ScriptsTest;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Regenerates the manual's sequence diagrams from simulated runs. {@code
 * src/test/diagrams/PAGE.txt} has three paragraphs: the scenario, and an {@link Excerpt} each of
 * the twin's and the pattern's run, under a caption. A number after the scenario keeps only that
 * many of its faults, for a shorter run. {@code -Dpages=REGEX} selects pages. The logs to choose
 * steps from are written to {@code target/diagrams}.
 */
@Tag("slow")
class DiagramsTest {

  private static final int MAX_SEED = 8;
  private static final Duration SHORT_SETTLE = Duration.ofSeconds(15);
  private static final Path EXCERPTS = Path.of("src/test/diagrams");
  private static final Pattern DIAGRAMS =
      Pattern.compile("(?s)(?<=<!-- DiagramsTest -->\n).*(?=<!-- end -->)");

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
    var stage = new StageWithTraffic(SimulatedStage.fast());
    String drawn =
        "\nExcerpts from a simulated run of `"
            + script.name()
            + "`. "
            + draw(parts[1], name + ".twin", seed -> ScenarioRunner.twin(script, stage, seed))
            + draw(
                parts[2], name + ".pattern", seed -> ScenarioRunner.pattern(script, stage, seed));

    Path page = Path.of("../../docs/patterns", name + ".md");
    var shown = DIAGRAMS.matcher(Files.readString(page));
    assertThat(shown.find()).as("%s contains %s", page, DIAGRAMS).isTrue();
    if (Boolean.getBoolean("troupe.redraw")) {
      Files.writeString(page, shown.replaceFirst(Matcher.quoteReplacement(drawn)));
    } else {
      assertThat(shown.group())
          .as("%s; update it with -Dtroupe.redraw=true", page)
          .isEqualTo(drawn);
    }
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
            whole.faults().subList(0, Integer.parseInt(words[1])),
            SHORT_SETTLE,
            whole.expect(),
            whole.reached(),
            whole.twin(),
            whole.source());
  }

  private static List<RunLog.Line> log(String name, CompletedRun run) throws IOException {
    var log = RunLog.of(run.result().recording());
    Files.write(
        Files.createDirectories(Path.of("target/diagrams")).resolve(name + ".log"),
        log.stream().map(line -> line.seconds() + " " + line.text()).toList());
    return log;
  }

  /** Draws the first seed's run that contains the steps, since some need a rare timing. */
  private static String draw(String paragraph, String name, LongFunction<CompletedRun> run)
      throws IOException {
    var failure = new AssertionError(name + ": no seed up to " + MAX_SEED + " has the steps");
    for (long seed = 1; seed <= MAX_SEED; seed++) {
      var log = log(name + "." + seed, run.apply(seed));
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
