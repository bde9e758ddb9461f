package dev.troupe.benchmarks.load;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;

/**
 * A closed-loop load generator: each client sends a request, waits for the response, and sends the
 * next. Latency in a closed loop suffers from coordinated omission, so it is reported together with
 * the number of clients, and also for a single client.
 */
public final class ClosedLoop {

  /** One client. */
  @FunctionalInterface
  public interface Client {

    /**
     * Sends one request and waits.
     *
     * @return whether the response was the expected one
     */
    boolean ask() throws Exception;
  }

  private ClosedLoop() {}

  /** Runs all clients concurrently for this long, and waits for the requests still in flight. */
  public static Measured run(List<? extends Client> clients, Duration time) {
    long begin = System.nanoTime();
    long end = begin + time.toNanos();
    try (ExecutorService threads = Executors.newFixedThreadPool(clients.size())) {
      var loops =
          clients.stream().map(it -> CompletableFuture.supplyAsync(() -> loop(it, end), threads));
      var all = loops.toList().stream().map(CompletableFuture::join).toList();
      return Measured.of(all, Duration.ofNanos(System.nanoTime() - begin));
    }
  }

  private static Measured loop(Client client, long end) {
    long begin = System.nanoTime();
    var nanos = LongStream.builder();
    long failed = 0;
    for (long now = begin; now < end; now = System.nanoTime()) {
      if (isAnswered(client)) {
        nanos.add(System.nanoTime() - now);
      } else {
        failed++;
      }
    }
    return new Measured(
        nanos.build().toArray(), failed, Duration.ofNanos(System.nanoTime() - begin));
  }

  private static boolean isAnswered(Client client) {
    try {
      return client.ask();
    } catch (Exception noAnswer) {
      return false;
    }
  }
}
