package dev.troupe.simulation;

import dev.troupe.simulation.explain.FaultShrinker.Plan;
import dev.troupe.simulation.sweep.Progress;
import dev.troupe.simulation.sweep.SeedRunner;
import dev.troupe.simulation.sweep.SweepProperties;
import dev.troupe.simulation.sweep.SweepResults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.apiguardian.api.API;

/**
 * Runs a test with many seeds. To replay a failure, {@code -Dtroupe.seed=17} runs only seed 17. A
 * long sweep reports its progress every ten seconds. {@code -Dtroupe.threads=all} runs seeds on all
 * cores, with the same result; the seeds must then share no mutable state.
 *
 * <p>{@link #mustReach} guards against a test that passes because nothing happened.
 *
 * <p><b>Summary.</b> The summary counts the seeds by outcome, with one seed per reason of failure,
 * and by trace event. {@code no-quorum}, {@code no-coordinator}, {@code no-region} and {@code
 * no-data} count the seeds in which the watchdog stopped a node.
 */
public final class Sweep {

  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

  private final Set<Long> seeds;
  private final List<String> mustReach;
  private final LongFunction<String> replay;
  private final boolean toTheEnd;
  private final Optional<Duration> timeBudget;
  private final Optional<Path> timelines; // present if failures are explained

  private Sweep(
      Set<Long> seeds,
      List<String> mustReach,
      LongFunction<String> replay,
      boolean toTheEnd,
      Optional<Duration> timeBudget,
      Optional<Path> timelines) {
    this.timelines = timelines;
    this.timeBudget = timeBudget;
    this.seeds = seeds;
    this.mustReach = mustReach;
    this.replay = replay;
    this.toTheEnd = toTheEnd;
  }

  /**
   * Returns a sweep of the seeds from {@code first} to {@code last}, both included.
   *
   * @throws IllegalArgumentException if the range is empty
   */
  public static Sweep seeds(long first, long last) {
    if (last < first) {
      throw new IllegalArgumentException(
          "the seed range %d to %d is empty: give the smaller seed first".formatted(first, last));
    }
    Set<Long> seeds = new LinkedHashSet<>();
    LongStream.rangeClosed(first, last).forEach(seeds::add);
    return new Sweep(
        seeds, List.of(), Sweep::replayInCode, false, Optional.empty(), Optional.empty());
  }

  /** Adds regression seeds, which run first. */
  public Sweep also(long... kept) {
    Set<Long> all = new LinkedHashSet<>();
    LongStream.of(kept).forEach(all::add);
    all.addAll(seeds);
    return new Sweep(all, mustReach, replay, toTheEnd, timeBudget, timelines);
  }

  /**
   * Requires each of these situations to be {@linkplain Simulation#reached reached} in at least one
   * seed.
   */
  public Sweep mustReach(String... names) {
    return new Sweep(seeds, List.of(names), replay, toTheEnd, timeBudget, timelines);
  }

  /**
   * Sets the replay instructions in failure messages, for test frameworks with their own command
   * line.
   */
  public Sweep replayedBy(LongFunction<String> words) {
    return new Sweep(seeds, mustReach, words, toTheEnd, timeBudget, timelines);
  }

  /**
   * Continues after a failed seed. At the end the sweep prints how many seeds passed and how many
   * failed for each reason, with one seed per reason.
   */
  public Sweep toTheEnd() {
    return new Sweep(seeds, mustReach, replay, true, timeBudget, timelines);
  }

  /**
   * Starts no further seed once this much real time has passed. Like {@link #toTheEnd}, it goes on
   * after a failure; it also prints each failed seed at once, with its replay command. Since the
   * number of seeds then depends on the machine, {@link #mustReach} is not enforced.
   */
  public Sweep forAtMost(Duration time) {
    return new Sweep(seeds, mustReach, replay, true, Optional.of(time), timelines);
  }

  /**
   * Makes {@link #run} explain the first failure of each kind, for up to three kinds. It repeats
   * the test with fewer faults, and then reports the faults that the failure needs, the cluster
   * events, and the messages and persisted events that led to it. The test must therefore keep no
   * state between calls.
   *
   * <p>{@code -Dtroupe.shrink-runs} limits the repetitions (default 100; a long run counts once per
   * 100,000 steps), and {@code -Dtroupe.explain=off} turns explanations off.
   *
   * @param folder where to write an HTML timeline of each such failure; created if it is missing
   */
  @API(status = API.Status.EXPERIMENTAL)
  public Sweep explainedIn(Path folder) {
    return new Sweep(seeds, mustReach, replay, toTheEnd, timeBudget, Optional.of(folder));
  }

  /**
   * Runs the test until the first seed fails, or {@linkplain #toTheEnd with all seeds}.
   *
   * @throws SimulationFailure if an assertion fails, with the seed and how to replay it
   * @throws IllegalStateException if the test throws anything else, with the same details
   * @throws AssertionError if a required situation was never reached, or as the summary of all
   *     failures
   */
  public Coverage run(LongConsumer test) {
    Coverage coverage = new Coverage();
    SweepResults results = new SweepResults();
    Set<String> features = new TreeSet<>();
    Progress progress = progress();
    Optional<Explainer> explainer =
        timelines.filter(it -> SweepProperties.explains()).map(it -> new Explainer(test, it));
    try (var attempts = attempts(test)) {
      for (Attempt attempt : attempts) {

        coverage.add(attempt.history().reached());
        attempt.swarms().forEach(swarm -> features.addAll(swarm.features()));
        if (attempt.failure().isPresent()) {
          failed(attempt, explainer, results);
        } else {
          requirePlannedFaults(attempt);
          results.passed();
        }
        progress.another();
        if (timeBudget.filter(progress::isPast).isPresent()) {
          break;
        }
      }
    }
    if (toTheEnd) {
      System.out.println(results);
      System.out.print(coverage);
    }
    results.check();
    Optional<String> unknown = Swarm.unknownExclusions(features);
    if (!features.isEmpty() && unknown.isPresent()) {
      throw new IllegalArgumentException(unknown.get());
    }
    check(coverage);
    return coverage;
  }

  /**
   * Runs the test with all seeds and returns the failures.
   *
   * @throws IllegalStateException if the test throws anything but an {@link AssertionError}, since
   *     a broken test proves nothing
   */
  public List<SimulationFailure> failures(LongConsumer test) {
    List<SimulationFailure> failures = new ArrayList<>();
    Progress progress = progress();
    try (var attempts = attempts(test)) {
      for (Attempt attempt : attempts) {
        Throwable failure = attempt.failure().orElse(null);
        if (failure instanceof IllegalStateException broken) {
          throw broken;
        }
        if (failure instanceof SimulationFailure found) {
          failures.add(found);
        }
        progress.another();
      }
    }
    return failures;
  }

  private SeedRunner<Attempt> attempts(LongConsumer test) {
    Optional<Plan> plan = SweepProperties.plan();
    long breakAt = SweepProperties.breakAt();
    return new SeedRunner<>(
        chosen().iterator(),
        Math.min(SweepProperties.threads(), chosen().size()),
        seed -> {
          Attempt attempt = new Attempt(seed, replay, plan).breakingAt(breakAt);
          boolean isExactReplay = plan.isPresent() || breakAt > 0;
          return (isExactReplay ? attempt.recording() : attempt).run(test);
        });
  }

  private void failed(Attempt attempt, Optional<Explainer> explainer, SweepResults results) {
    long seed = attempt.seed();
    Throwable failure = attempt.failure().orElseThrow();
    String what =
        SweepResults.summary(
            failure instanceof SimulationFailure run ? run.what() : failure.getCause().toString());
    if (timeBudget.isPresent()) {
      System.out.printf("Failed: seed %d: %s%n%s%n", seed, what, attempt.replay(seed));
    }
    Throwable explained =
        failure instanceof SimulationFailure found && explainer.isPresent()
            ? explainer.get().explain(attempt, found)
            : failure;
    if (toTheEnd) {
      results.failed(seed, what, failure, explained);
    } else if (explained instanceof SimulationFailure found) {
      throw found;
    } else {
      throw (IllegalStateException) explained;
    }
  }

  /** A replay that passes without its faults would wrongly suggest that the defect is fixed. */
  private static void requirePlannedFaults(Attempt attempt) {
    var missing = new TreeSet<>(attempt.plan().map(Plan::faults).orElse(List.of()));
    missing.removeAll(attempt.history().dueFaults());
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          "-D%s names %s, which seed %d does not have. If the test has changed, replay the seed without this property"
              .formatted(SweepProperties.FAULTS, missing, attempt.seed()));
    }
  }

  private void check(Coverage coverage) {
    List<String> missed = mustReach.stream().filter(name -> coverage.reachedIn(name) == 0).toList();
    if (!missed.isEmpty() && SweepProperties.seed().isEmpty() && timeBudget.isEmpty()) {
      throw new AssertionError(
          "%s: reached in none of %d seeds, so the test proves nothing about it. Use more seeds, more faults or more time. Reached instead:%n%s"
              .formatted(String.join(", ", missed), coverage.seeds(), coverage));
    }
  }

  private Set<Long> chosen() {
    return SweepProperties.seed().map(Set::of).orElse(seeds);
  }

  private Progress progress() {
    return new Progress(chosen().size(), REPORT_INTERVAL, System.out::println);
  }

  static String replayInCode(long seed) {
    return "Replay: Simulation.seeded(%d), or -D%s=%d for a Sweep"
        .formatted(seed, SweepProperties.SEED, seed);
  }
}
