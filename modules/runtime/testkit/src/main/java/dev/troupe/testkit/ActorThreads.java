package dev.troupe.testkit;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Runs the actors of a {@link ProtocolTestKit}, and knows when all of them are idle. */
final class ActorThreads implements Executor {
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("troupe-test-", 1).factory());

  /** A task submits its successors before it ends, so zero means that no message is in flight. */
  private int unfinished;

  @Override
  public synchronized void execute(Runnable task) {
    if (threads.isShutdown()) {
      return; // a last callback of the terminated actor system
    }
    unfinished++;
    threads.execute(
        () -> {
          try {
            task.run();
          } finally {
            finished();
          }
        });
  }

  private synchronized void finished() {
    if (--unfinished == 0) {
      notifyAll();
    }
  }

  synchronized void awaitIdle(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (unfinished > 0) {
      long remaining = deadline - System.nanoTime();
      if (remaining <= 0) {
        throw new AssertionError(
            "The actors are still busy after %d ms: one blocks, or they exchange messages endlessly"
                .formatted(timeout.toMillis()));
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, remaining);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new AssertionError("Interrupted while waiting for the actors", e);
      }
    }
  }

  synchronized void shutdown() {
    threads.shutdown();
  }
}
