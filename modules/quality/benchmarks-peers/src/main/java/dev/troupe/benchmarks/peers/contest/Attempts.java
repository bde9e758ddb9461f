package dev.troupe.benchmarks.peers.contest;

import dev.troupe.benchmarks.results.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Keeps a measurement that fails or hangs from losing the others' results. */
public final class Attempts {

  private final Results results;
  private final Path file;
  private final List<String> failures = new ArrayList<>();

  public Attempts(Results results, Path file) {
    this.results = results;
    this.file = file;
  }

  /**
   * Returns the work's result, or records its failure. The caller then kills the processes that the
   * work may still wait for.
   */
  public <T> Optional<T> run(String name, Duration limit, Callable<T> work)
      throws InterruptedException {
    var task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    try {
      return Optional.of(task.get(limit.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException e) {
      failures.add("%s: %s".formatted(name, e.getCause()));
    } catch (TimeoutException e) {
      failures.add("%s: no result within %d s".formatted(name, limit.toSeconds()));
    } finally {
      task.cancel(true);
    }
    System.err.println("FAILED: " + failures.getLast());
    return Optional.empty();
  }

  /** Writes the results with the failures, and returns the exit code. */
  public int finish() throws IOException {
    failures.forEach(it -> results.line("\nFAILED: %s", it));
    results.writeWithLoad(file);
    return failures.isEmpty() ? 0 : 1;
  }
}
