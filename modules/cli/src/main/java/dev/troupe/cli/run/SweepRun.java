package dev.troupe.cli.run;

import dev.troupe.cli.support.Installation;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.sweep.KeptSeeds;
import dev.troupe.scenarios.sweep.SeedSweep;
import dev.troupe.scenarios.sweep.SweepOutcome;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import picocli.CommandLine.Help.Ansi;

/**
 * {@code run --seeds}: runs a script with many seeds and reports each seed that failed.
 *
 * @param typed the script as it was named on the command line
 */
record SweepRun(String typed, Script script, Flags flags, PrintWriter out) {

  /**
   * The flags of a sweep.
   *
   * @param swarm whether each seed adds random faults to the script's
   * @param timeBudget the time after which no further seed is started
   * @param keepSeeds whether seeds that break the pattern are appended to the script's seeds file
   */
  record Flags(boolean swarm, Optional<Duration> timeBudget, boolean keepSeeds) {}

  /**
   * @param json receives the outcome as JSON
   * @return the exit code
   */
  int run(SeedRange range, Path folder, Consumer<String> json) {
    var kept = KeptSeeds.read(script);
    Runtime machine = Runtime.getRuntime();
    int threads = SeedSweep.threads(machine.availableProcessors(), machine.maxMemory() >> 20);
    Path results = folder.resolve("seeds.jsonl");
    out.printf(
        "%nsimulating seeds %s%s, %d at a time; each seed chooses %s%n",
        range,
        kept.isEmpty() ? "" : " and %d kept seeds".formatted(kept.size()),
        threads,
        flags.swarm() ? "the schedule and additional faults" : "the schedule");
    long begin = System.nanoTime();
    int total = range.countWith(kept);
    var seeds = range.after(kept, () -> isWithinBudget(since(begin)));
    var outcome =
        new SeedSweep(script, flags.swarm())
            .run(
                seeds,
                threads,
                results,
                new ProgressBar(out, subject(), total, Ansi.AUTO.enabled()));
    var took = since(begin);
    json.accept(outcome.toJson(flags.swarm(), took, results));
    if (outcome.seeds() < total) {
      out.printf("%ntime budget used up: %d of %d seeds were run%n", outcome.seeds(), total);
    }
    report(outcome, took);
    // Shrinking takes minutes, which a caller with a time budget has not planned for.
    if (!outcome.broken().isEmpty() && flags.timeBudget().isEmpty()) {
      long seed = outcome.broken().firstKey();
      Script failed = JobRegistry.ofSeed(script, seed, flags.swarm());
      new ShrinkRun(failed, seed, folder, out).ofPattern();
    }
    out.println("outcome of each seed: " + results.toAbsolutePath());
    return outcome.exitCode();
  }

  private String subject() {
    return JobRegistry.job(script).subject();
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  private boolean isWithinBudget(Duration elapsed) {
    return flags.timeBudget().map(budget -> elapsed.compareTo(budget) < 0).orElse(true);
  }

  /** Prints the totals, each failed seed with its replay command, and the verdict. */
  void report(SweepOutcome outcome, Duration took) {
    out.printf(
        Locale.ROOT,
        "%n%d seeds in %.1f s, %.1f per second%n",
        outcome.seeds(),
        took.toMillis() / 1e3,
        outcome.perSecond(took));
    script.twin().ifPresent(twin -> out.printf("twin     broken in %d%n", outcome.twinBroken()));
    out.printf("%s  holds in %d, broken in %d", subject(), outcome.held(), outcome.broken().size());
    out.printf(", inconclusive in %d%n", outcome.unknown().size());
    if (outcome.missed() > 0) {
      out.printf("faults   could not all be injected in %d%n", outcome.missed());
    }
    outcome.reached().forEach((name, count) -> out.printf("reached  %-28s in %d%n", name, count));
    failures("broken", outcome.broken());
    failures("inconclusive", outcome.unknown());
    keep(outcome.broken().keySet());
    out.println(script.name() + ": " + verdict(outcome));
  }

  private void keep(Set<Long> failed) {
    var kept = KeptSeeds.read(script);
    var added =
        failed.stream()
            .filter(seed -> !kept.contains(seed) && !JobRegistry.isCalm(script, seed))
            .toList();
    if (added.isEmpty()) {
      return;
    }
    Path file = KeptSeeds.file(script).toAbsolutePath();
    if (!flags.keepSeeds()) {
      out.printf("to keep these seeds as regression tests, add these lines to %s", file);
      out.println(" (or pass --keep-seeds):");
      added.forEach(out::println);
      return;
    }
    try {
      KeptSeeds.keep(script, added);
      out.println("added the failed seeds to " + file);
    } catch (UncheckedIOException e) { // does not change the verdict
      out.println("the failed seeds were not saved: " + e.getMessage());
    }
  }

  private void failures(String verdict, SortedMap<Long, String> reasons) {
    reasons.forEach(
        (seed, reason) ->
            out.printf(
                "%s: seed %d: %s%n  replay: %s%n",
                verdict, seed, reason.lines().findFirst().orElse(""), replay(seed)));
  }

  private String replay(long seed) {
    return "%s run %s --world sim --seed %d%s"
        .formatted(Installation.command(), typed, seed, flags.swarm() ? "" : " --no-swarm");
  }

  private String verdict(SweepOutcome outcome) {
    return switch (outcome.exitCode()) {
      case Outcome.HOLDS ->
          "the %s holds with every seed".formatted(subject())
              + (script.twin().isPresent() ? ", and the twin breaks with at least one" : "");
      case Outcome.BROKEN -> "the %s is broken".formatted(subject());
      default -> "inconclusive, " + String.join("; ", outcome.gaps());
    };
  }
}
