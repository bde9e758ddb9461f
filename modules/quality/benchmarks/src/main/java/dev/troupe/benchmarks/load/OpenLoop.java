package dev.troupe.benchmarks.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * An open-loop load generator: requests start at a fixed rate, whether or not earlier ones have
 * finished. Latency counts from when a request was due, so a backlog shows in it.
 */
public final class OpenLoop {

  private OpenLoop() {}

  /** Uses the thread-safe clients in turn for this long, and waits for the requests in flight. */
  public static Measured run(
      List<? extends ClosedLoop.Client> clients, int perSecond, Duration time) {
    long begin = System.nanoTime();
    long interval = TimeUnit.SECONDS.toNanos(1) / perSecond;
    try (var threads = Executors.newCachedThreadPool()) {
      var requests = new ArrayList<CompletableFuture<Measured>>();
      for (int i = 0; i * interval < time.toNanos(); i++) {
        var client = clients.get(i % clients.size());
        long due = begin + i * interval;
        var later =
            CompletableFuture.delayedExecutor(
                due - System.nanoTime(), TimeUnit.NANOSECONDS, threads);
        requests.add(CompletableFuture.supplyAsync(() -> ask(client, due), later));
      }
      var all = requests.stream().map(CompletableFuture::join).toList();
      return Measured.of(
          all, Duration.ofNanos(Math.max(time.toNanos(), System.nanoTime() - begin)));
    }
  }

  private static Measured ask(ClosedLoop.Client client, long due) {
    return ClosedLoop.isAnswered(client)
        ? new Measured(new long[] {System.nanoTime() - due}, 0, Duration.ZERO)
        : new Measured(new long[0], 1, Duration.ZERO);
  }
}
