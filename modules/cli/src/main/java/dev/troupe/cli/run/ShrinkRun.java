package dev.troupe.cli.run;

import dev.troupe.cli.support.Installation;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptWriter;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.shrink.Shrinker;
import dev.troupe.scenarios.shrink.Shrunk;
import dev.troupe.scenarios.shrink.Trial;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.io.PrintWriter;
import java.nio.file.Path;

/**
 * Shrinks a simulated failure, writes the result as a script, and runs that script for its report.
 *
 * @param script with all its faults, including the random ones
 * @param folder where the script and the report go
 */
record ShrinkRun(Script script, long seed, Path folder, PrintWriter out) {

  /** About a minute, for a script that takes 0.1 s per run. */
  private static final int MAX_PLAYS = 600;

  /** Shrinks a failure of the pattern, which is a defect in Troupe. */
  void ofPattern() {
    play("pattern", Trial.ofPattern(SimulatedStage.fast()));
  }

  /** Shrinks the expected failure of the twin. */
  void ofTwin() {
    play("twin", Trial.ofTwin(SimulatedStage.fast()));
  }

  private void play(String side, Trial trial) {
    out.printf(
        "%nshrinking the failure of the %s with seed %d; this can take minutes%n", side, seed);
    Shrinker.shrink(script, seed, trial, MAX_PLAYS, this::tell)
        .ifPresentOrElse(
            shrunk -> report(side, shrunk),
            () -> out.printf("the %s does not fail with seed %d%n", side, seed));
    out.flush();
  }

  private void tell(String step) {
    out.println("  " + step);
    out.flush();
  }

  private void report(String side, Shrunk shrunk) {
    Script small =
        ScriptWriter.write(
            shrunk.script().told(story(side, shrunk)),
            folder.resolve(script.name() + "-small.conf"));
    String replay =
        "%s run %s --world sim --seed %d --no-swarm"
            .formatted(Installation.command(), small.source(), shrunk.seed());
    var outcome =
        ScenarioRunner.play(
            small,
            new SimulatedStage(),
            shrunk.seed(),
            folder.resolve("small"),
            replay,
            step -> {});
    out.printf(
        "small    %s, after %d runs; the %s breaks %s%n",
        shrunk.to().text(), shrunk.plays(), side, shrunk.check());
    shrunk.script().faults().stream().map(Fault::text).forEach(fault -> out.println("  " + fault));
    out.println("script:  " + small.source().toAbsolutePath());
    out.println("report:  " + outcome.report());
    out.println("replay:  " + replay);
  }

  private String story(String side, Shrunk shrunk) {
    return "%s Shrunk from seed %d, with which the %s broke %s: %s before, %s now."
        .formatted(
            script.story(), seed, side, shrunk.check(), shrunk.from().text(), shrunk.to().text());
  }
}
