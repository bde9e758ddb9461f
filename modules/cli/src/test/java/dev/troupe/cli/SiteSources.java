package dev.troupe.cli;

import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes the OpenAPI document and the replays for {@code scripts/site}. */
final class SiteSources {

  private static final long SEED = 1;

  private SiteSources() {}

  /** Takes a new output folder, followed by the scenarios to replay. Runs in the project's root. */
  public static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    Path replays = Files.createDirectories(folder.resolve("public/replays"));
    try (var out =
        new PrintWriter(Files.newBufferedWriter(folder.resolve("public/openapi.json")))) {
      Troupe.commandLine().setOut(out).execute("endpoints", "--openapi");
    }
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
}
