package dev.troupe.benchmarks.peers.contest;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A thread that uses a fixed share of a core until it is closed. */
final class Ballast implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(2);

  private final Thread thread;

  Ballast(double cores) {
    thread = Thread.ofPlatform().daemon().start(() -> spin(cores));
  }

  private static void spin(double cores) {
    var threads = ManagementFactory.getThreadMXBean();
    long began = System.nanoTime();
    while (cores > 0 && !Thread.interrupted()) {
      if (threads.getCurrentThreadCpuTime() > cores * (double) (System.nanoTime() - began)) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
