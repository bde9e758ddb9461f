package dev.troupe.scenarios;

import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptParser;
import dev.troupe.harness.script.ScriptWriter;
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
    Path inFolder = folder.resolve(name + SUFFIX);
    Path file = Files.isRegularFile(inFolder) ? inFolder : Path.of(name);
    if (!Files.isRegularFile(file)) {
      throw new UnknownScenarioException(name, folder, names(folder));
    }
    return new ScriptParser(JobRegistry.vocabulary()).parse(file);
  }

  /**
   * Writes a modified script and parses it again, so that it is validated like any other.
   *
   * @throws dev.troupe.harness.script.ScriptException with every problem
   */
  public static Script written(Script script, Path file) {
    return new ScriptParser(JobRegistry.vocabulary())
        .parse(ScriptWriter.write(script, file).source());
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
}
