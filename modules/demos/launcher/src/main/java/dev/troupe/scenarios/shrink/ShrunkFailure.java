package dev.troupe.scenarios.shrink;

import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptWriter;
import dev.troupe.harness.world.WorldException;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.reports.outcome.Summary;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Shrinks a simulated failure, writes the result as a script, and runs that script for its report.
 *
 * @param script with all its faults, including the random ones
 * @param folder where the script and the report go
 * @param command how the user calls {@code troupe}
 */
public record ShrunkFailure(
    Script script, long seed, Path folder, String command, Consumer<String> progress) {

  /** About a minute, for a script that takes 0.1 s per run. */
  private static final int MAX_RUNS = 600;

  /** A whole application takes ten times as long. */
  private static final int MAX_RUNS_OF_AN_APPLICATION = 100;

  /**
   * Shrinks a failure of the pattern or the application, and returns the lines that describe it.
   */
  public String ofSubject() {
    return shrink(JobRegistry.job(script).subject(), Trial.ofPattern(SimulatedStage.fast()));
  }

  /** Shrinks the expected failure of the twin. */
  public String ofTwin() {
    return shrink("twin", Trial.ofTwin(SimulatedStage.fast()));
  }

  private String shrink(String side, Trial trial) {
    boolean isApplication = JobRegistry.job(script).application().isPresent();
    int maxRuns =
        Integer.getInteger(
            "troupe.shrink-runs", isApplication ? MAX_RUNS_OF_AN_APPLICATION : MAX_RUNS);
    try {
      return Shrinker.shrink(script, seed, trial, maxRuns, progress)
          .map(shrunk -> describe(side, shrunk))
          .orElseGet(() -> "the %s does not fail with seed %d%n".formatted(side, seed));
    } catch (WorldException beforeTheClients) {
      return "there is nothing to shrink: the nodes fail before the clients begin%n".formatted();
    }
  }

  private String describe(String side, Shrunk shrunk) {
    Script small =
        ScriptWriter.write(
            shrunk.script().told(story(side, shrunk)),
            folder.resolve(script.name() + "-small.conf"));
    String replay =
        "%s run %s --world sim --seed %d --no-swarm"
            .formatted(command, small.source(), shrunk.seed());
    Outcome outcome =
        ScenarioRunner.play(
            small, new SimulatedStage(), shrunk.seed(), folder.resolve("small"), replay, it -> {});
    var text =
        new StringBuilder(
            "small    %s, after %d runs; the %s breaks %s%n"
                .formatted(shrunk.to().text(), shrunk.plays(), side, shrunk.check()));
    if (JobRegistry.job(script).isUsers()) {
      text.append(System.lineSeparator()).append(Summary.of(outcome, false));
    } else {
      small.faults().forEach(fault -> text.append("  %s%n".formatted(fault.text())));
      text.append("report:  %s%n".formatted(outcome.report()));
    }
    return text + "script:  %s%nreplay:  %s%n".formatted(small.source().toAbsolutePath(), replay);
  }

  private String story(String side, Shrunk shrunk) {
    return "%s Shrunk from seed %d, with which the %s broke %s: %s before, %s now."
        .formatted(
            script.story(), seed, side, shrunk.check(), shrunk.from().text(), shrunk.to().text());
  }
}
