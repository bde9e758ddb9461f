package dev.troupe.scenarios.diagrams;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Regenerates the manual's sequence diagrams from simulated runs. {@code
 * src/test/diagrams/PAGE.txt} has three paragraphs: the scenario, and an {@link Excerpt} each of
 * the twin's and the pattern's run, under a caption. The logs to choose steps from are written to
 * {@code target/diagrams}.
 */
@Tag("slow")
class DiagramsTest {

  private static final long SEED = 1;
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
      return files.map(file -> file.getFileName().toString().replace(".txt", "")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void pageShowsWhatTheSimulationDoes(String name) throws IOException {
    String[] parts = Files.readString(EXCERPTS.resolve(name + ".txt")).split("\n\n");
    var script = Scripts.named(parts[0], ScriptsTest.FOLDER);
    var stage = new StageWithTraffic(SimulatedStage.fast());
    var twin = log(name + ".twin", ScenarioRunner.twin(script, stage, SEED));
    var pattern = log(name + ".pattern", ScenarioRunner.pattern(script, stage, SEED));
    String drawn =
        "\nExcerpts from a simulated run of `"
            + parts[0]
            + "`. "
            + draw(parts[1], twin)
            + draw(parts[2], pattern);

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

  private static List<RunLog.Line> log(String name, CompletedRun run) throws IOException {
    var log = RunLog.of(run.result().recording());
    Files.write(
        Files.createDirectories(Path.of("target/diagrams")).resolve(name + ".log"),
        log.stream().map(line -> line.seconds() + " " + line.text()).toList());
    return log;
  }

  private static String draw(String paragraph, List<RunLog.Line> log) {
    var lines = paragraph.lines().toList();
    String steps =
        Excerpt.draw(lines.subList(1, lines.size()), log)
            .replace("node-", "n")
            .replaceAll("client-\\d+/", "v");
    return lines.getFirst() + "\n\n```mermaid\nsequenceDiagram\n" + steps + "```\n\n";
  }
}
