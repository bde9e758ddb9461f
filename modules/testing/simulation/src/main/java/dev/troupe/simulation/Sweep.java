package dev.troupe.simulation;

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

/**
 * Runs a test with many seeds. To replay a failure, {@code -Dtroupe.seed=17} runs only seed 17. A
 * long sweep reports its progress every ten seconds.
 *
 * <p>{@link #mustReach} guards against a test that passes because nothing happened.
 */
public final class Sweep {

  private static final String PROPERTY = "troupe.seed";
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
  private static final ThreadLocal<Run> RUNNING = new ThreadLocal<>();

  /** The context of one seed, for the simulations that the test creates. */
  private record Run(Set<String> reached, LongFunction<String> replay, List<Swarm> swarms) {}

  private final Set<Long> seeds;
  private final List<String> mustReach;
  private final LongFunction<String> replay;
  private final boolean toTheEnd;
  private final Optional<Duration> timeBudget;

  private Sweep(
      Set<Long> seeds,
      List<String> mustReach,
      LongFunction<String> replay,
      boolean toTheEnd,
      Optional<Duration> timeBudget) {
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
    return new Sweep(seeds, List.of(), Sweep::replayInCode, false, Optional.empty());
  }

  /** Adds regression seeds, which run first. */
  public Sweep also(long... kept) {
    Set<Long> all = new LinkedHashSet<>();
    LongStream.of(kept).forEach(all::add);
    all.addAll(seeds);
    return new Sweep(all, mustReach, replay, toTheEnd, timeBudget);
  }

  /**
   * Requires each of these situations to be {@linkplain Simulation#reached reached} in at least one
   * seed.
   */
  public Sweep mustReach(String... names) {
    return new Sweep(seeds, List.of(names), replay, toTheEnd, timeBudget);
  }

  /**
   * Sets the replay instructions in failure messages, for test frameworks with their own command
   * line.
   */
  public Sweep replayedBy(LongFunction<String> words) {
    return new Sweep(seeds, mustReach, words, toTheEnd, timeBudget);
  }

  /**
   * Continues after a failed seed. At the end the sweep prints how many seeds passed and how many
   * failed for each reason, with one seed per reason.
   */
  public Sweep toTheEnd() {
    return new Sweep(seeds, mustReach, replay, true, timeBudget);
  }

  /**
   * Starts no further seed once this much real time has passed. Like {@link #toTheEnd}, it goes on
   * after a failure; it also prints each failed seed at once, with its replay command. Since the
   * number of seeds then depends on the machine, {@link #mustReach} is not enforced.
   */
  public Sweep forAtMost(Duration time) {
    return new Sweep(seeds, mustReach, replay, true, Optional.of(time));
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
    for (long seed : chosen()) {
      try {
        runOne(seed, test, coverage, features);
        results.passed();
      } catch (SimulationFailure | IllegalStateException failed) {
        if (!toTheEnd) {
          throw failed;
        }
        results.failed(seed, failed);
        if (timeBudget.isPresent()) {
          System.out.printf(
              "Failed: seed %d: %s%n%s%n", seed, SweepResults.whatOf(failed), replay.apply(seed));
        }
      }
      progress.another();
      if (timeBudget.filter(progress::isPast).isPresent()) {
        break;
      }
    }
    if (toTheEnd) {
      System.out.println(results);
      System.out.print(coverage);
    }
    results.check();
    if (!features.isEmpty()) {
      Swarm.unknownExclusions(features)
          .ifPresent(
              problem -> {
                throw new IllegalArgumentException(problem);
              });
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
    for (long seed : chosen()) {
      try {
        runOne(seed, test, new Coverage(), new TreeSet<>());
      } catch (SimulationFailure failure) {
        failures.add(failure);
      }
      progress.another();
    }
    return failures;
  }

  private void runOne(long seed, LongConsumer test, Coverage coverage, Set<String> features) {
    Run outer = RUNNING.get();
    Run run = new Run(new TreeSet<>(), replay, new ArrayList<>());
    RUNNING.set(run);
    try {
      test.accept(seed);
    } catch (SimulationFailure failure) {
      throw failure;
    } catch (AssertionError failed) {
      throw new SimulationFailure(seed, failed.toString(), describe(seed, failed), failed);
    } catch (Throwable broken) { // Scala and test frameworks throw undeclared checked exceptions
      throw new IllegalStateException(describe(seed, broken), broken);
    } finally {
      coverage.add(run.reached());
      run.swarms().forEach(swarm -> features.addAll(swarm.features()));
      RUNNING.set(outer);
    }
  }

  private static String describe(long seed, Throwable thrown) {
    return "seed %d: %s%n%s".formatted(seed, thrown, replay(seed));
  }

  private void check(Coverage coverage) {
    List<String> missed = mustReach.stream().filter(name -> coverage.reachedIn(name) == 0).toList();
    if (!missed.isEmpty() && replayed() == null && timeBudget.isEmpty()) {
      throw new AssertionError(
          "%s: reached in none of %d seeds, so the test proves nothing about it. Use more seeds, more faults or more time. Reached instead:%n%s"
              .formatted(String.join(", ", missed), coverage.seeds(), coverage));
    }
  }

  private Set<Long> chosen() {
    Long only = replayed();
    return only == null ? seeds : Set.of(only);
  }

  private Progress progress() {
    return new Progress(chosen().size(), REPORT_INTERVAL, System.out::println);
  }

  private static Long replayed() {
    return Long.getLong(PROPERTY);
  }

  private static String replayInCode(long seed) {
    return "Replay: Simulation.seeded(%d), or -D%s=%d for a Sweep".formatted(seed, PROPERTY, seed);
  }

  /** Returns the replay instructions for the run on this thread. */
  static String replay(long seed) {
    Run run = RUNNING.get();
    if (run == null) {
      return replayInCode(seed);
    }
    var text = new StringBuilder(run.replay().apply(seed));
    run.swarms().forEach(swarm -> text.append(System.lineSeparator()).append(swarm));
    return text.toString();
  }

  /** Registers a swarm of the run on this thread, so that a failure lists its choices. */
  static void uses(Swarm swarm) {
    Run run = RUNNING.get();
    if (run != null) {
      run.swarms().add(swarm);
    }
  }

  /** Records that the run on this thread reached a situation. */
  static void reached(String name) {
    Run run = RUNNING.get();
    if (run != null) {
      run.reached().add(name);
    }
  }
}
