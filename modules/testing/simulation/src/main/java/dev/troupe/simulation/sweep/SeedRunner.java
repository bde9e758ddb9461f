package dev.troupe.simulation.sweep;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Runs seeds on several threads, and returns their results in the order of the seeds. The result of
 * a sweep therefore does not depend on the number of threads. Iterate over it only once.
 */
@API(status = API.Status.INTERNAL)
public final class SeedRunner<R> implements Iterable<R>, AutoCloseable {

  private static final int QUEUED_PER_THREAD = 4;

  private final Iterator<Long> seeds;
  private final LongFunction<R> run;
  private final int threads;
  private final ExecutorService pool; // null for one thread, which is then the caller's
  private final Queue<CompletableFuture<R>> results = new ArrayDeque<>();
  private final Queue<CompletableFuture<R>> unstarted = new ConcurrentLinkedQueue<>();

  /**
   * @param seeds the next one is taken only when a thread is free to run it
   * @param run never returns null; what it throws reaches the caller, possibly as a cause
   */
  public SeedRunner(Iterator<Long> seeds, int threads, LongFunction<R> run) {
    this.seeds = seeds;
    this.run = run;
    this.threads = threads;
    this.pool = threads > 1 ? Executors.newFixedThreadPool(threads) : null;
  }

  @Override
  public Iterator<R> iterator() {
    return Stream.generate(this::next).takeWhile(Objects::nonNull).iterator();
  }

  /** Returns null after the last seed. */
  private R next() {
    if (pool == null) {
      return seeds.hasNext() ? run.apply(seeds.next()) : null;
    }
    while (results.size() < threads * QUEUED_PER_THREAD) {
      var result = new CompletableFuture<R>();
      results.add(result);
      unstarted.add(result);
      pool.execute(this::runOne);
    }
    return results.remove().join();
  }

  private void runOne() {
    CompletableFuture<R> result;
    Long seed;
    synchronized (this) { // the nth seed belongs to the nth result
      result = unstarted.remove();
      seed = !result.isCancelled() && seeds.hasNext() ? seeds.next() : null;
    }
    result.completeAsync(() -> seed == null ? null : run.apply(seed), Runnable::run);
  }

  /** Drops the seeds that have not started, and waits for the others. */
  @Override
  public void close() {
    if (pool != null) {
      results.forEach(result -> result.cancel(false));
      pool.close();
    }
  }
}
