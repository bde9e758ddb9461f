package dev.troupe.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Runs mutants against their killers. Thread-safe: each mutant has its own directory. */
public final class MutantRunner {

  /** Generous, because a killer that takes seconds can be much slower on a busy machine. */
  private static final Duration LIMIT = Duration.ofMinutes(4);

  /**
   * The result for one mutant.
   *
   * @param took includes compilation, but not the killer's run on the unmodified code
   * @param folder holds the mutated classes and the killer's log
   */
  public record Result(Mutant mutant, Verdict verdict, Duration took, Path folder) {}

  private final Path root;
  private final Path output;
  private final Duration limit;
  private final Map<Killer, KillerRun> unmutated = new ConcurrentHashMap<>();

  /**
   * @param root the project's root directory, built with its tests
   * @param output an empty directory for logs and mutated classes
   */
  public MutantRunner(Path root, Path output) {
    this(root, output, LIMIT);
  }

  MutantRunner(Path root, Path output, Duration limit) {
    this.root = root.toAbsolutePath().normalize();
    this.output = output.toAbsolutePath().normalize();
    this.limit = limit;
  }

  /**
   * Runs one mutant.
   *
   * @throws MutantException if something is missing that every mutant needs
   */
  public Result runMutant(Mutant mutant) {
    long begin = System.nanoTime();
    Path folder = folder(mutant.name());
    try {
      Path classes = MutantCompiler.mutate(root, mutant, folder);
      KillerRun run = run(mutant.killer(), List.of(classes), mutant.hangs().orElse(limit), folder);
      Duration took = since(begin);
      return new Result(mutant, verdictOf(mutant, run), took, folder);
    } catch (MutantCompiler.Misfit misfit) {
      return new Result(
          mutant, new Verdict.DoesNotApply(misfit.getMessage()), since(begin), folder);
    } catch (MutantCompiler.Uncompilable broken) {
      return new Result(
          mutant, new Verdict.DoesNotCompile(broken.getMessage()), since(begin), folder);
    }
  }

  /**
   * Runs one mutant per core, and returns the results in the given order.
   *
   * @param awaiting called with each mutant's index, before waiting for its result
   * @param finished called with each result, in order
   */
  public List<Result> runAll(
      List<Mutant> mutants, IntConsumer awaiting, Consumer<Result> finished) {
    var results = new ArrayList<Result>();
    var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      for (var running : mutants.stream().map(it -> threads.submit(() -> runMutant(it))).toList()) {
        awaiting.accept(results.size());
        results.add(running.get());
        finished.accept(results.getLast());
      }
      return results;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known
          ? known
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MutantException("interrupted", e);
    } finally {
      threads.shutdownNow();
      threads.close();
    }
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  private Verdict verdictOf(Mutant mutant, KillerRun run) {
    return switch (run) {
      case KillerRun.Passed passed -> new Verdict.Survived(mutant.killer() + " passes on it");
      case KillerRun.NotRun missing -> new Verdict.NotRun(missing.detail());
      case KillerRun.Hung late when mutant.hangs().isEmpty() -> new Verdict.TimedOut(late.detail());
      case KillerRun.Hung late ->
          ifGreen(
              mutant.killer(), new Verdict.Caught("time-out", OptionalLong.empty(), late.detail()));
      case KillerRun.Failed(var by, var seed, var detail) ->
          ifGreen(
              switch (mutant.killer()) {
                case Killer.OfTests tests -> tests;
                // Only the seed that failed needs to pass on the unmodified code.
                case Killer.OfSweep sweep ->
                    new Killer.OfSweep(sweep.script(), seed.orElseThrow(), seed.orElseThrow());
              },
              new Verdict.Caught(by, seed, detail));
    };
  }

  /**
   * A killer that fails without the mutant proves nothing, so each runs once on the unmodified
   * code.
   */
  private Verdict ifGreen(Killer killer, Verdict.Caught caught) {
    Path folder = folder("unmutated/" + killer.toString().replaceAll("[^A-Za-z0-9]+", "-"));
    return switch (unmutated.computeIfAbsent(killer, k -> run(k, List.of(), limit, folder))) {
      case KillerRun.Passed passed -> caught;
      case KillerRun.Failed failed ->
          new Verdict.KillerNotGreen(failed.by() + " fails without it: " + failed.detail());
      case KillerRun.Hung late -> new Verdict.KillerNotGreen(late.detail() + ", without it");
      case KillerRun.NotRun missing -> new Verdict.NotRun(missing.detail());
    };
  }

  private KillerRun run(Killer killer, List<Path> mutated, Duration timeout, Path folder) {
    try {
      return switch (killer) {
        case Killer.OfTests tests -> TestKiller.run(root, tests, mutated, timeout, folder);
        case Killer.OfSweep sweep -> SweepKiller.run(root, sweep, mutated, timeout, folder);
      };
    } catch (IOException e) {
      throw new UncheckedIOException(killer + " cannot be run: " + e, e);
    }
  }

  private Path folder(String name) {
    Path folder = output.resolve(name);
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("the folder %s cannot be made: %s".formatted(folder, e), e);
    }
  }
}
