package dev.troupe.simulation;

import dev.troupe.simulation.explain.Explanation;
import dev.troupe.simulation.explain.FaultShrinker;
import dev.troupe.simulation.explain.FaultShrinker.Outcome;
import dev.troupe.simulation.sweep.SweepProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** Shrinks, records and explains the first failure of each kind in one sweep. */
final class Explainer {

  private static final int MAX_KINDS = 3;
  private static final int MAX_FAULT_LINES = 6;
  private static final String NEWLINE = System.lineSeparator();

  private final LongConsumer test;
  private final Path folder;
  private final long budget = SweepProperties.shrinkRuns();
  private final Set<String> explainedKinds = new TreeSet<>();

  Explainer(LongConsumer test, Path folder) {
    this.test = test;
    this.folder = folder;
  }

  /** Returns the failure with an explanation, or as it is if it gets none. */
  SimulationFailure explain(Attempt failed, SimulationFailure failure) {
    if (!failed.hasSimulated()
        || failure.isBlockedStep()
        || explainedKinds.size() == MAX_KINDS
        || !explainedKinds.add(failure.kind())) {
      return failure;
    }
    if (failed.isRecorded()) {
      return describe(failed, failure, "Faults of this replay");
    }
    List<String> faults = List.copyOf(failed.history().injectedFaults().keySet());
    if (!faults.isEmpty() && budget > 0) {
      System.out.printf(
          "Seed %d failed. Shrinking its faults (%d) in at most %d runs; -Dtroupe.explain=off skips this.%n",
          failed.seed(), faults.size(), budget);
    }
    FaultShrinker.Result shrunk =
        FaultShrinker.shrink(
            faults,
            failed.steps(),
            budget,
            (plan, maxSteps) -> outcome(failed.again(Optional.of(plan)), maxSteps, failure),
            progress -> System.out.println("  " + progress));
    Attempt replay =
        failed
            .again(Optional.of(shrunk.plan()).filter(plan -> !faults.isEmpty()))
            .limitedTo(FaultShrinker.maxSteps(failed.steps()))
            .recording()
            .run(test);
    return sameFailure(replay, failure)
        .filter(again -> replay.hasSimulated())
        .map(again -> describe(replay, again, heading(shrunk, faults.size())))
        .orElseGet(
            () ->
                failure.withNote(
                    "There is no explanation, because a replay did not fail in the same way. The"
                        + " test depends on more than its seed: look for static or shared state."));
  }

  private Outcome outcome(Attempt attempt, long maxSteps, SimulationFailure original) {
    attempt.limitedTo(maxSteps).run(test);
    return new Outcome(
        sameFailure(attempt, original)
            .map(it -> List.copyOf(attempt.history().injectedFaults().keySet())),
        attempt.steps());
  }

  private static Optional<SimulationFailure> sameFailure(
      Attempt attempt, SimulationFailure original) {
    return attempt
        .failure()
        .filter(SimulationFailure.class::isInstance)
        .map(SimulationFailure.class::cast)
        .filter(failure -> failure.kind().equals(original.kind()));
  }

  private static String heading(FaultShrinker.Result shrunk, int faults) {
    return "Faults (%d of the seed's %d%s)"
        .formatted(
            shrunk.plan().faults().size(),
            faults,
            shrunk.isMinimal()
                ? ""
                : "; fewer may be enough, so raise -D" + SweepProperties.SHRINK_RUNS);
  }

  /** A defect in the explanation must not hide the failure. */
  private SimulationFailure describe(Attempt replay, SimulationFailure failure, String heading) {
    try {
      return explained(replay, failure, heading);
    } catch (RuntimeException defect) {
      failure.addSuppressed(defect);
      return failure;
    }
  }

  private SimulationFailure explained(Attempt replay, SimulationFailure failure, String heading) {
    Simulation run = replay.recorded();
    var explanation =
        new Explanation(run.context().recorder(), failure.what(), failure.isOfLastStep());
    String faults = faults(replay, heading);
    String commands = commands(replay);
    String page =
        explanation.html(
            failure.headline(),
            faults,
            commands,
            run.nodes().stream().map(SimulatedNode::toString).toList());
    return failure.withMessage(
        String.join(
            NEWLINE,
            failure.headline(),
            faults,
            explanation.text(),
            write(page, replay.seed()),
            commands));
  }

  private static String faults(Attempt replay, String heading) {
    List<String> lines = new ArrayList<>();
    replay.history().injectedFaults().forEach((id, text) -> lines.add("  " + id + " " + text));
    if (lines.isEmpty()) {
      return "Faults: it needs no random fault. Any line marked ! comes from the test's own code.";
    }
    int omitted = lines.size() - MAX_FAULT_LINES;
    if (omitted > 1) {
      lines.subList(0, omitted).clear();
      lines.addFirst("  " + omitted + " earlier ones, and");
    }
    return heading + ":" + NEWLINE + String.join(NEWLINE, lines);
  }

  /** Adds the plan to the seed in the replay instructions, which a test framework can word. */
  private static String commands(Attempt replay) {
    String words = replay.replay(replay.seed());
    String seed = SweepProperties.flags(replay.seed(), Optional.empty());
    String flags = SweepProperties.flags(replay.seed(), replay.plan());
    return (words.contains(seed) ? words.replace(seed, flags) : words + NEWLINE + "Use " + flags)
        + (replay.plan().filter(plan -> plan.schedule() != 0).isPresent()
            ? NEWLINE + "troupe.schedule selects the timing in which these faults are enough."
            : "")
        + NEWLINE
        + "Debug a step: add -Dtroupe.break-at=STEP, with a breakpoint on the method"
        + " dev.troupe.simulation.kernel.Breakpoint.reached";
  }

  /** A page that cannot be written must not hide the failure. */
  private String write(String page, long seed) {
    Path file = folder.resolve("seed-" + seed + ".html").toAbsolutePath();
    try {
      Files.createDirectories(folder);
      Files.write(file, page.getBytes(StandardCharsets.UTF_8));
      return "Timeline: " + file.toUri();
    } catch (IOException unwritable) {
      return "The timeline could not be written to %s: %s".formatted(file, unwritable);
    }
  }
}
