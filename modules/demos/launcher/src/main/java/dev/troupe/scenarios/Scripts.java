package dev.troupe.scenarios;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptParser;
import dev.troupe.harness.script.ScriptWriter;
import dev.troupe.journal.JournalSettings;
import dev.troupe.node.NodeConfig;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.scenarios.stage.SharedDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds and loads scripts. */
public final class Scripts {

  private static final String SUFFIX = ".conf";

  private Scripts() {}

  /**
   * Loads and validates the script with this name in the folder, or else the file with this path.
   *
   * @throws dev.troupe.harness.script.ScriptException with the file, line and value of every
   *     problem
   * @throws UnknownScenarioException if there is no such script
   */
  public static Script named(String name, Path folder) {
    return parser().parse(file(name, folder));
  }

  /**
   * Returns the file of that script.
   *
   * @throws UnknownScenarioException if there is none
   */
  public static Path file(String name, Path folder) {
    Path inFolder = folder.resolve(name + SUFFIX);
    Path file = Files.isRegularFile(inFolder) ? inFolder : Path.of(name);
    if (!Files.isRegularFile(file)) {
      throw new UnknownScenarioException(name, folder, names(folder));
    }
    return file;
  }

  /**
   * Writes a modified script and parses it again, so that it is validated like any other.
   *
   * @throws dev.troupe.harness.script.ScriptException with every problem
   */
  public static Script written(Script script, Path file) {
    return parser().parse(ScriptWriter.write(script, file).source());
  }

  /**
   * The names of the scripts in the folder, sorted.
   *
   * @throws UncheckedIOException when the folder cannot be read
   */
  public static List<String> names(Path folder) {
    try (var files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(SUFFIX))
          .map(file -> file.substring(0, file.length() - SUFFIX.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot read the scenario folder %s: %s".formatted(folder, e), e);
    }
  }

  private static ScriptParser parser() {
    return new ScriptParser(JobRegistry.vocabulary(), Scripts::checkSettings);
  }

  /** Prepares each node's roles, which reads their settings and starts nothing. */
  private static void checkSettings(Script script) {
    var job = JobRegistry.job(script);
    if (job.application().isPresent()) {
      var unused = job.application().orElseThrow().config(script.settings(), script.nodes());
      return;
    }
    var nodes = job.nodes(script.nodes());
    var config =
        NodeConfig.over(
            script.settings().withFallback(ConfigFactory.parseMap(job.nodeSettings(nodes))));
    if (job.schema().isPresent()) {
      config = SharedDatabase.withUrl(config, "jdbc:h2:mem:not-opened");
    }
    try {
      JournalSettings.from(config, "troupe.journal");
    } catch (IllegalArgumentException e) {
      throw new SettingsException(e.getMessage());
    }
    for (var node : nodes) {
      job.roles().starters(new NodeId(node.id()), node.roles(), config);
      EndpointSettings.from(config, node.roles());
    }
  }
}
