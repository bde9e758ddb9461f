package dev.troupe.cli;

import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.harness.script.RenamedKeys;
import dev.troupe.management.api.RenamedRoutes;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Writes the commands, former names, routes and replays for {@code scripts/site}. */
final class SiteSources {

  private static final long SEED = 1;

  private SiteSources() {}

  /** Takes a new output folder, followed by the scenarios to replay. Runs in the project's root. */
  public static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    Path replays = Files.createDirectories(folder.resolve("public/replays"));
    Files.writeString(folder.resolve("commands.md"), helpOfSubcommands(Troupe.commandLine()));
    try (var out =
        new PrintWriter(Files.newBufferedWriter(folder.resolve("public/openapi.json")))) {
      Troupe.commandLine().setOut(out).execute("endpoints", "--openapi");
    }
    Files.writeString(folder.resolve("renames.md"), renames());
    for (String name : List.of(args).subList(1, args.length)) {
      System.out.println("Simulating " + name);
      Path run = folder.resolve("runs").resolve(name);
      String command =
          "scripts/troupe run %s --world sim --seed %d --no-swarm".formatted(name, SEED);
      var script = Scripts.named(name, Path.of("conf/scenarios"));
      ScenarioRunner.play(script, new SimulatedStage(), SEED, run, command, line -> {});
      Files.move(run.resolve("replay.html"), replays.resolve(name + ".html"));
    }
  }

  private static String renames() {
    return table(
            "block of settings",
            RenamedSettings.TABLE,
            it -> List.of(it.block(), it.former(), it.current()))
        + table(
            "route",
            RenamedRoutes.TABLE,
            it ->
                List.of(
                    it.route() + ", " + it.part().name().toLowerCase(Locale.ROOT),
                    it.former(),
                    it.current()))
        + table(
            "command",
            RenamedCommands.TABLE,
            it -> List.of(it.command(), it.former(), it.current()))
        + table(
            "file", RenamedKeys.TABLE, it -> List.of("scenario script", it.former(), it.current()));
  }

  private static <T> String table(String place, List<T> renames, Function<T, List<String>> cells) {
    return renames.stream()
        .map(rename -> "| %s | `%s` | `%s` |\n".formatted(cells.apply(rename).toArray()))
        .collect(
            Collectors.joining(
                "", "| " + place + " | former name | current name |\n|---|---|---|\n", "\n"));
  }

  private static String helpOfSubcommands(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .distinct()
        .filter(command -> !command.getCommandSpec().usageMessage().hidden())
        .map(
            command ->
                "## %s\n\n```text\n%s```\n\n%s"
                    .formatted(
                        command.getCommandSpec().qualifiedName(),
                        command.getUsageMessage(CommandLine.Help.Ansi.OFF),
                        helpOfSubcommands(command)))
        .collect(Collectors.joining());
  }
}
