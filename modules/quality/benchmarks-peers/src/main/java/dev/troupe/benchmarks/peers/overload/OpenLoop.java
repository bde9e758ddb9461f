package dev.troupe.benchmarks.peers.overload;

import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Sends requests at a fixed rate from one thread, whether or not they are answered. */
final class OpenLoop {

  static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TICK = Duration.ofMillis(5);

  /**
   * The requests that were sent or completed in one interval.
   *
   * @param answers those in time. Its failures are neither rejections nor timeouts
   * @param timedOut includes late answers
   */
  record Interval(long sent, long rejected, long timedOut, Measured answers, long heapBytes) {

    double sentPerSecond() {
      return (double) sent / (answers.took().toNanos() / 1e9);
    }

    static Interval sum(List<Interval> parts, Duration took) {
      return new Interval(
          parts.stream().mapToLong(Interval::sent).sum(),
          parts.stream().mapToLong(Interval::rejected).sum(),
          parts.stream().mapToLong(Interval::timedOut).sum(),
          Measured.of(parts.stream().map(Interval::answers).toList(), took),
          parts.stream().mapToLong(Interval::heapBytes).max().orElseThrow());
    }
  }

  private final Supplier<CompletionStage<?>> request;
  private LongStream.Builder latencies = LongStream.builder();
  private long rejected;
  private long timedOut;
  private long failed;

  OpenLoop(Supplier<CompletionStage<?>> request) {
    this.request = request;
  }

  /** Sends for this long. Requests that are still open count in a later interval. */
  Interval run(double perSecond, Duration time) throws InterruptedException {
    long began = System.nanoTime();
    long sent = 0;
    for (long now = began; now - began < time.toNanos(); now = System.nanoTime()) {
      if ((double) sent < (now - began) / 1e9 * perSecond) {
        long sentAt = now;
        var _ =
            request
                .get()
                .handle(
                    (answer, failure) -> {
                      count(System.nanoTime() - sentAt, failure);
                      return true;
                    });
        sent++;
      } else {
        Thread.sleep(TICK);
      }
    }
    return drain(sent, Duration.ofNanos(System.nanoTime() - began));
  }

  private synchronized void count(long nanos, @Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (nanos > TIMEOUT.toNanos()
        || cause instanceof OutcomeUnknownException
        || cause instanceof TimeoutException) {
      timedOut++;
    } else if (failure == null) {
      latencies.add(nanos);
    } else if (cause instanceof UnavailableException) {
      rejected++;
    } else if (failed++ == 0) {
      System.err.println("A request failed: " + cause);
    }
  }

  private synchronized Interval drain(long sent, Duration took) {
    var interval =
        new Interval(
            sent,
            rejected,
            timedOut,
            new Measured(latencies.build().toArray(), failed, took),
            Usage.heapAfterLastCollection());
    latencies = LongStream.builder();
    rejected = 0;
    timedOut = 0;
    failed = 0;
    return interval;
  }
}
