package dev.troupe.starter.testnode;

import dev.troupe.core.node.CallThreads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** Tracks the threads of steps and jobs, to distinguish a slow call from a blocked one. */
final class WatchedThreads implements CallThreads {
  private static final int MAX_STACK_TRACES = 3;

  private final CallThreads threads;
  private final Set<Thread> open;

  WatchedThreads(CallThreads threads) {
    this(threads, ConcurrentHashMap.newKeySet());
  }

  private WatchedThreads(CallThreads threads, Set<Thread> open) {
    this.threads = threads;
    this.open = open;
  }

  @Override
  public CallThreads virtual() {
    return new WatchedThreads(threads.virtual(), open);
  }

  @Override
  public void start(String name, Runnable body) {
    threads.start(
        name,
        () -> {
          open.add(Thread.currentThread());
          try {
            body.run();
          } finally {
            open.remove(Thread.currentThread());
          }
        });
  }

  @Override
  public Runnable interrupter() {
    return threads.interrupter();
  }

  /** Returns whether a call computes, does I/O, sleeps, awaits a future or waits with a timeout. */
  boolean isAnyActive() {
    return open.stream().anyMatch(WatchedThreads::isActive);
  }

  private static boolean isActive(Thread thread) {
    return switch (thread.getState()) {
      case RUNNABLE, TIMED_WAITING -> true;
      // The JDK's HTTP client, among others, awaits a future during its I/O.
      default -> LockSupport.getBlocker(thread) instanceof Future;
    };
  }

  List<Throwable> stackTraces() {
    return open.stream().limit(MAX_STACK_TRACES).map(WatchedThreads::stackTrace).toList();
  }

  private static Throwable stackTrace(Thread thread) {
    var trace =
        new Throwable("The thread '%s' is %s".formatted(thread.getName(), thread.getState()));
    trace.setStackTrace(thread.getStackTrace());
    return trace;
  }
}
