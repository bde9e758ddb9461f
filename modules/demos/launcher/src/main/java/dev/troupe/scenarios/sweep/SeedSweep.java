package dev.troupe.scenarios.sweep;

import static dev.troupe.harness.support.Tooling.JSON;
import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.world.FailureText;
import dev.troupe.harness.world.WorldException;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.sweep.SeedRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.function.Consumer;

/** Runs a script in the simulation with many seeds. */
public final class SeedSweep {

  /** Minimum heap per thread, in MB. With less, the thread spends its time in GC. */
  private static final long MIN_HEAP = 200;

  private final Script script;
  private final boolean swarm;
  private final Stage stage = SimulatedStage.fast();

  /**
   * @param swarm whether each seed adds random faults to the script's
   */
  public SeedSweep(Script script, boolean swarm) {
    this.script = script;
    this.swarm = swarm;
  }

  /** Returns the advice after a failure on real JVMs, whose schedule cannot be repeated. */
  public static String offer(String command, String script) {
    return "To look for this failure in the simulation, which can shrink, explain and repeat it:%n  %s run %s --world sim --seeds 1..50%n"
        .formatted(command, script);
  }

  /** Returns one thread per core, or fewer if the heap, in MB, is small. */
  public static int threads(int cores, long heap) {
    return Math.clamp(heap / MIN_HEAP, 1, cores);
  }

  /**
   * Runs the script with each seed.
   *
   * @param seeds distinct seeds; the next one is taken only when a thread is free to run it
   * @param results the file for the outcome of each seed, one JSON object per line
   * @param progress receives the totals so far after each seed
   * @throws UncheckedIOException if the file cannot be written
   */
  public SweepOutcome run(
      Iterator<Long> seeds, int threads, Path results, Consumer<SweepOutcome> progress) {
    var outcome = new SweepOutcome(script);
    try (Writer file = Files.newBufferedWriter(results);
        var lines = new SeedRunner<>(seeds, threads, this::run)) {
      for (String line : lines) {
        file.write(line);
        outcome.add(JSON.readTree(line));
        progress.accept(outcome);
      }
      if (outcome.broken().isEmpty() && JobRegistry.job(script).isUsers()) {
        addFailureOfCalmRun(outcome, file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the results %s cannot be written: %s".formatted(results, e.getMessage()), e);
    }
    return outcome;
  }

  /**
   * A fault excuses all later failures of the journal, so only a run without faults shows that none
   * is the application's mistake. Its expectations do not count, since they may need a fault.
   */
  private void addFailureOfCalmRun(SweepOutcome outcome, Writer file) throws IOException {
    String line = run(JobRegistry.CALM_SEED);
    JsonNode calm = JSON.readTree(line);
    for (JsonNode check : calm.path("pattern").path("checks")) {
      if (check.path("name").asText().equals(FailureText.CHECK)) {
        file.write(line);
        outcome.addCalmFailure(check.path("detail").asText());
      }
    }
  }

  /**
   * Returns the outcome of one seed as a line of JSON: that of {@code run --json}, or {@code
   * {"seed", "defect"}} if the simulation stopped.
   */
  String run(long seed) {
    try {
      Script withFaults = JobRegistry.ofSeed(script, seed, swarm);
      return ScenarioRunner.judge(withFaults, stage, seed).toJsonLine();
    } catch (SimulationFailure | WorldException defect) {
      return object().put("seed", seed).put("defect", defect.getMessage()) + "\n";
    } catch (RuntimeException | Error e) {
      throw new IllegalStateException("seed %d could not be run: %s".formatted(seed, e), e);
    }
  }
}
