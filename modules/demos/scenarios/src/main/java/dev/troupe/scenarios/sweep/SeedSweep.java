package dev.troupe.scenarios.sweep;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.cluster.Spawner;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.world.WorldException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs a script in the simulation with many seeds, spread over the threads of worker processes. */
public final class SeedSweep {

  /**
   * A worker lives for a minute or two and would spend a third of it in the JIT compiler, so
   * methods are compiled later and inlined less.
   */
  private static final List<String> FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:CompileThresholdScaling=2",
          "-XX:InlineSmallCode=1000",
          "-XX:MaxInlineLevel=9",
          "-XX:FreqInlineSize=150",
          "-XX:+EnableDynamicAgentLoading");

  private final Script script;
  private final Options options;
  private final Consumer<SweepOutcome> progress;
  private final SweepOutcome outcome;
  private final Iterator<Long> seeds;
  private final Writer results;

  /**
   * @param swarm whether each seed adds random faults to the script's
   * @param processes the number of worker processes
   * @param threads per process; each thread runs one seed at a time
   * @param heap of each process, in MB
   * @param folder for the results; it must exist
   */
  public record Options(boolean swarm, int processes, int threads, long heap, Path folder) {

    /** Threads per process: they share compiled code, but also GC pauses. */
    private static final int THREADS = 4;

    /** Minimum heap per thread, in MB. With less, the thread spends its time in GC. */
    private static final long LEAST = 200;

    /**
     * Returns options with one thread per core, or fewer if memory is short.
     *
     * @param memory of all processes together, in MB
     */
    public static Options of(boolean swarm, int cores, long memory, Path folder) {
      int atOnce = Math.clamp(memory / LEAST, 1, cores);
      int processes = Math.ceilDiv(atOnce, THREADS);
      int threads = Math.ceilDiv(atOnce, processes);
      return new Options(swarm, processes, threads, memory / processes, folder);
    }

    /** Returns the number of seeds that run concurrently. */
    public int atOnce() {
      return processes * threads;
    }

    /** The outcome of each seed, one JSON object a line, in no order. */
    public Path results() {
      return folder.resolve("seeds.jsonl");
    }
  }

  private SeedSweep(
      Script script,
      Iterator<Long> seeds,
      Options options,
      Consumer<SweepOutcome> progress,
      Writer results) {
    this.script = script;
    this.options = options;
    this.progress = progress;
    this.outcome = new SweepOutcome(script);
    this.seeds = seeds;
    this.results = results;
  }

  /**
   * Runs the script with each seed.
   *
   * @param seeds distinct seeds; the next one is taken only when a thread is free to run it
   * @param progress receives the totals so far after each seed
   * @throws WorldException when a worker process exits early
   * @throws UncheckedIOException when the folder cannot be written
   */
  public static SweepOutcome play(
      Script script, Iterator<Long> seeds, Options options, Consumer<SweepOutcome> progress) {
    try (Writer results = Files.newBufferedWriter(options.results())) {
      return new SeedSweep(script, seeds, options, progress, results).play();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the results %s cannot be written: %s".formatted(options.results(), e.getMessage()), e);
    }
  }

  private SweepOutcome play() throws IOException {
    try (var spawner = new Spawner();
        var threads = Executors.newFixedThreadPool(options.processes())) {
      List<Future<?>> workers = new ArrayList<>();
      IntStream.rangeClosed(1, options.processes())
          .forEach(number -> workers.add(threads.submit(() -> work(number, spawner))));
      for (Future<?> worker : workers) {
        worker.get();
      }
      return outcome;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WorldException("the sweep was interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WorldException known) {
        throw known;
      }
      throw new WorldException(
          "a worker process of the sweep failed: " + e.getCause(), e.getCause());
    }
  }

  /** Runs one worker process and keeps each of its threads supplied with a seed. */
  private Void work(int number, Spawner spawner) throws IOException {
    Path log = options.folder().resolve("process-" + number + ".log");
    Process process = spawner.start(worker(log));
    var playing = new TreeSet<Long>();
    try (var questions = new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8);
        var answers =
            new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      hand(questions, playing);
      while (!playing.isEmpty()) {
        String line = answers.readLine();
        if (line == null) {
          throw new WorldException(
              "the worker process exited while it ran %s; see %s. If it ran out of memory, raise the limit, for example with TROUPE_MEMORY=4g"
                  .formatted(names(playing), log));
        }
        playing.remove(count(line));
        hand(questions, playing);
      }
    } finally {
      process.destroyForcibly();
    }
    return null;
  }

  private void hand(Writer questions, SortedSet<Long> playing) throws IOException {
    for (Long seed = next(playing); seed != null; seed = next(playing)) {
      questions.write(seed + "\n");
    }
    questions.flush();
  }

  private static String names(SortedSet<Long> seeds) {
    return seeds.stream().map(seed -> "seed " + seed).collect(Collectors.joining(" and "));
  }

  private ProcessBuilder worker(Path log) {
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(FLAGS);
    command.add("-Xmx" + options.heap() + "m");
    long young = Math.min(300L * options.threads(), options.heap() / 2);
    command.add("-Xmn" + young + "m"); // holds the runs, so little is copied
    if (Runtime.version().feature() >= 24) {
      command.add("--sun-misc-unsafe-memory-access=allow"); // Pekko's use of it
    }
    String logback = System.getProperty("logback.configurationFile");
    if (logback != null) {
      command.add("-Dlogback.configurationFile=" + logback);
    }
    command.addAll(
        List.of(
            "-cp",
            classPath,
            SweepWorker.class.getName(),
            script.source().toAbsolutePath().toString(),
            Boolean.toString(options.swarm()),
            String.valueOf(options.threads())));
    return new ProcessBuilder(command).redirectError(log.toFile());
  }

  /** Returns null if all threads of this process are busy or no seed is left. */
  private synchronized Long next(SortedSet<Long> playing) {
    if (playing.size() == options.threads() || !seeds.hasNext()) {
      return null;
    }
    Long seed = seeds.next();
    playing.add(seed);
    return seed;
  }

  /**
   * @return the seed whose outcome it is
   */
  private synchronized Long count(String line) throws IOException {
    results.write(line + "\n");
    JsonNode seed = JSON.readTree(line);
    outcome.add(seed);
    progress.accept(outcome);
    return seed.get("seed").asLong();
  }
}
