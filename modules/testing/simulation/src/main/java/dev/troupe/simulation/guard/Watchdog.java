package dev.troupe.simulation.guard;

import dev.troupe.simulation.guard.StepWatch.Sample;
import dev.troupe.simulation.kernel.CallerFrame;
import dev.troupe.simulation.kernel.Loop;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Watches a loop from another thread, in real time. If a step waits or computes for longer than the
 * limit, the watchdog fails the run, names the line and interrupts the thread. It does not affect a
 * run that makes progress.
 *
 * <p>An overloaded machine must not look like a blocked step, so a runnable thread that gets too
 * little CPU time is allowed {@link StepWatch#STARVED} times the limit.
 */
public final class Watchdog implements AutoCloseable {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final WeakReference<Loop> watched;
  private final Duration limit;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Starts watching, until it is closed or the loop is garbage-collected. */
  public Watchdog(Loop loop, Duration limit) {
    this.watched = new WeakReference<>(loop);
    this.limit = limit;
    Thread.ofPlatform().daemon().name("simulation-watchdog").start(this::watch);
  }

  private void watch() {
    var step = new StepWatch(limit);
    while (!isClosedWithinLimit()) {
      Loop loop = watched.get();
      if (loop == null) {
        return;
      }
      if (step.isBlocked(sample(loop))) {
        reportBlocked(loop);
      }
    }
  }

  private boolean isClosedWithinLimit() {
    try {
      return closed.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException nobodyElseKnowsThisThread) {
      return true;
    }
  }

  private static Sample sample(Loop loop) {
    return new Sample(
        loop.inStep() ? loop.steps() : -1,
        waits(loop.runningThread()),
        THREADS.getThreadCpuTime(loop.runningThread().threadId()));
  }

  private static boolean waits(Thread thread) {
    return switch (thread.getState()) {
      case BLOCKED, WAITING, TIMED_WAITING -> true;
      case NEW, RUNNABLE, TERMINATED -> false;
    };
  }

  private void reportBlocked(Loop loop) {
    StackTraceElement[] stack = loop.runningThread().getStackTrace();
    Throwable where = new Throwable("the step was here");
    where.setStackTrace(stack);
    loop.fail(
        "a step blocks: it takes longer than %s, at %s. %s"
            .formatted(
                limit,
                CallerFrame.of(stack),
                loop.runningThread() == loop.thread()
                    ? "Actors must not wait; use pipeToSelf or a timer"
                    : "The simulation cannot suspend this wait. Use a sleep, future, latch, semaphore, queue or ReentrantLock, and not inside a synchronized block"),
        where);
    loop.thread().interrupt();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
