package dev.troupe.benchmarks.log;

import dev.troupe.benchmarks.load.Measured;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Keeps a fixed number of commands in flight: each completed command is followed by another. */
final class Driver {

  static final int COMMAND_BYTES = 256;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Contestant contestant;
  private final AtomicLong failed = new AtomicLong();
  private volatile boolean over;

  private Driver(Contestant contestant) {
    this.contestant = contestant;
  }

  /** Measures the commands that both start and complete within the time. */
  static Measured run(Contestant contestant, int outstanding, Duration time)
      throws InterruptedException {
    return new Driver(contestant).run(outstanding, time);
  }

  private Measured run(int outstanding, Duration time) throws InterruptedException {
    var ended = new CountDownLatch(outstanding);
    var chains = Stream.generate(() -> new Chain(ended)).limit(outstanding).toList();
    long begin = System.nanoTime();
    chains.forEach(Chain::next);
    Thread.sleep(time);
    over = true;
    long took = System.nanoTime() - begin;
    if (!ended.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException(
          "%d commands were not answered within %s".formatted(ended.getCount(), TIMEOUT));
    }
    long[] nanos = chains.stream().flatMapToLong(chain -> chain.nanos.build()).toArray();
    return new Measured(nanos, failed.get(), Duration.ofNanos(took));
  }

  /** A sequence of commands, one at a time. Its callbacks never overlap, so it needs no lock. */
  private final class Chain implements Contestant.Answer {
    private final CountDownLatch ended;
    private final byte[] command = new byte[COMMAND_BYTES];
    private final LongStream.Builder nanos = LongStream.builder();
    private long askedAt;

    Chain(CountDownLatch ended) {
      this.ended = ended;
      ThreadLocalRandom.current().nextBytes(command);
    }

    void next() {
      askedAt = System.nanoTime();
      contestant.propose(command.clone(), this);
    }

    @Override
    public void committed(boolean success) {
      if (over) {
        ended.countDown();
        return;
      }
      if (success) {
        nanos.add(System.nanoTime() - askedAt);
      } else {
        failed.incrementAndGet();
      }
      next();
    }
  }
}
