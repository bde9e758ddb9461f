package dev.troupe.launcher;

import com.typesafe.config.ConfigFactory;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.reports.outcome.Summary;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.shrink.ShrunkFailure;
import dev.troupe.scenarios.stage.ClusterStage;
import dev.troupe.scenarios.sweep.KeptSeeds;
import dev.troupe.scenarios.sweep.SeedSweep;
import dev.troupe.scenarios.sweep.SweepOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A scenario script, as a test. Each method returns if all expectations hold, and otherwise throws
 * an {@link AssertionError} that explains the failure. Its files are under {@code
 * target/scenarios}. Immutable.
 *
 * <pre>{@code
 * @Test
 * void noDepositIsLost() {
 *   Scenario.load("bank.conf").simulate(20);
 * }
 * }</pre>
 *
 * @see dev.troupe.workload.Workload
 */
@API(status = API.Status.EXPERIMENTAL)
public final class Scenario {
  private static final Path FOLDER = Path.of("target", "scenarios");
  private static final String COMMAND = "troupe";

  private final Script script;

  /** The user's file, beside which the seeds are kept. {@link #withSettings} runs a copy. */
  private final Script loaded;

  private Scenario(Script script, Script loaded) {
    this.script = script;
    this.loaded = loaded;
  }

  /**
   * Reads and checks a script.
   *
   * @param file a path, relative to the working directory. Under Maven that is the project's folder
   * @throws RuntimeException if the script or its workload is invalid; the message has the line
   */
  public static Scenario load(String file) {
    if (!Files.isRegularFile(Path.of(file))) {
      throw new IllegalArgumentException(
          "there is no script %s: give its path from the project's folder"
              .formatted(Path.of(file).toAbsolutePath()));
    }
    Script script = Scripts.named(file, FOLDER);
    return new Scenario(script, script);
  }

  /** Returns this scenario with further settings in HOCON, which override the script's own. */
  public Scenario withSettings(String hocon) {
    var settings = ConfigFactory.parseString(hocon).resolve().withFallback(script.settings());
    Path file = newFolder().resolve(script.name() + ".conf");
    return new Scenario(Scripts.written(script.withSettings(settings), file), loaded);
  }

  /**
   * Simulates the script with the seeds from 1 to this number, and with those that are kept beside
   * it. Each seed chooses a schedule, and adds random faults. The first failure ends the sweep, and
   * is shrunk. {@code -Dtroupe.seed=17} runs only that seed.
   */
  public void simulate(int seeds) {
    if (seeds < 1) {
      throw new IllegalArgumentException(
          "cannot simulate %d seeds: give 1 or more".formatted(seeds));
    }
    Path folder = newFolder();
    var hasFailed = new AtomicBoolean();
    Iterator<Long> chosen = seeds(seeds).takeWhile(it -> !hasFailed.get()).iterator();
    SweepOutcome outcome =
        new SeedSweep(script, true)
            .run(chosen, 1, folder.resolve("seeds.jsonl"), it -> hasFailed.set(hasFailed(it)));
    if (!outcome.broken().isEmpty()) {
      long seed = outcome.broken().firstKey();
      throw new AssertionError(
          "%s fails with seed %d: %s%n%s"
              .formatted(script.name(), seed, outcome.broken().get(seed), shrink(seed, folder)));
    }
    if (outcome.exitCode() != Outcome.HOLDS) {
      throw new AssertionError(
          "%s is inconclusive: %s%s"
              .formatted(
                  script.name(),
                  String.join("; ", outcome.gaps()),
                  outcome.unknown().entrySet().stream()
                      .findFirst()
                      .map(it -> ". With seed %d, %s".formatted(it.getKey(), it.getValue()))
                      .orElse("")));
    }
    System.out.printf("%s holds with %d seeds%n", script.name(), outcome.seeds());
  }

  private Stream<Long> seeds(int count) {
    Long only = Long.getLong("troupe.seed");
    return only != null
        ? Stream.of(only)
        : Stream.concat(KeptSeeds.read(loaded).stream(), LongStream.rangeClosed(1, count).boxed())
            .distinct();
  }

  private boolean hasFailed(SweepOutcome soFar) {
    if (soFar.seeds() % 10 == 0) {
      System.out.printf("%s: %d seeds so far%n", script.name(), soFar.seeds());
    }
    return !soFar.broken().isEmpty();
  }

  private String shrink(long seed, Path folder) {
    System.out.printf("%s fails with seed %d. Shrinking the failure%n", script.name(), seed);
    return new ShrunkFailure(
                JobRegistry.ofSeed(script, seed, true),
                seed,
                folder,
                COMMAND,
                step -> System.out.println("  " + step))
            .ofSubject()
        + "In this test, -Dtroupe.seed=%d runs only that seed.".formatted(seed);
  }

  /** Runs the script once, with one JVM for each node. They get the class path of this test. */
  public void runOnJvms() {
    Outcome outcome =
        ScenarioRunner.play(
            script,
            new ClusterStage(),
            1,
            newFolder(),
            "%s run %s".formatted(COMMAND, script.source()),
            System.out::println);
    if (outcome.exitCode() != Outcome.HOLDS) {
      throw new AssertionError(
          "%s does not hold on real JVMs:%n%s%s"
              .formatted(
                  script.name(),
                  Summary.of(outcome, false),
                  outcome.exitCode() == Outcome.BROKEN
                      ? SeedSweep.offer(COMMAND, script.source().toString())
                      : ""));
    }
    System.out.print(Summary.of(outcome, false));
  }

  private Path newFolder() {
    try {
      return Files.createTempDirectory(Files.createDirectories(FOLDER), script.name() + "-");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a folder in %s: %s".formatted(FOLDER, e), e);
    }
  }
}
