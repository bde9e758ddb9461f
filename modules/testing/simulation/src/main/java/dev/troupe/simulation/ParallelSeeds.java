package dev.troupe.simulation;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;

/**
 * Runs seeds on several threads, and returns their attempts in the order of the seeds. The result
 * of a sweep therefore does not depend on the number of threads.
 */
final class ParallelSeeds implements Iterator<Attempt>, AutoCloseable {

  private static final int QUEUED_PER_THREAD = 4;

  private final Iterator<Long> seeds;
  private final LongFunction<Attempt> run;
  private final int threads;
  private final ExecutorService pool; // null for one thread, which is then the caller's
  private final Deque<CompletableFuture<Attempt>> started = new ArrayDeque<>();

  ParallelSeeds(Collection<Long> seeds, int threads, LongFunction<Attempt> run) {
    this.seeds = seeds.iterator();
    this.run = run;
    this.threads = Math.min(threads, seeds.size());
    this.pool = this.threads > 1 ? Executors.newFixedThreadPool(this.threads) : null;
  }

  @Override
  public boolean hasNext() {
    return seeds.hasNext() || !started.isEmpty();
  }

  @Override
  public Attempt next() {
    if (pool == null) {
      return run.apply(seeds.next());
    }
    while (seeds.hasNext() && started.size() < threads * QUEUED_PER_THREAD) {
      long seed = seeds.next();
      started.add(CompletableFuture.supplyAsync(() -> run.apply(seed), pool));
    }
    return started.remove().join();
  }

  /** Drops the seeds that have not started, and waits for the others. */
  @Override
  public void close() {
    if (pool != null) {
      started.forEach(attempt -> attempt.cancel(false));
      pool.close();
    }
  }
}
