package dev.troupe.core.live;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Adds carrier threads while calls occupy all of them. Virtual threads are not preempted, so one
 * call per core that computes, or blocks in native code, would stop every other call in the JVM.
 */
final class Carriers {
  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final String SCHEDULER = "jdk.management:type=VirtualThreadScheduler";
  private static final String PARALLELISM = "Parallelism";

  /** The scheduler's default limit is 256 threads. */
  private static final int MAX_ADDED = 128;

  private static final Set<Thread> CALLS = ConcurrentHashMap.newKeySet();
  private static final AtomicBoolean IS_MONITORED = new AtomicBoolean();

  private int added;

  private Carriers() {}

  /** Runs the body of a call on the calling virtual thread. */
  static void watch(Runnable body) {
    CALLS.add(Thread.currentThread());
    try {
      startMonitor();
      body.run();
    } finally {
      CALLS.remove(Thread.currentThread());
    }
  }

  private static void startMonitor() {
    if (!CALLS.isEmpty() && IS_MONITORED.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("troupe-carrier-monitor").start(new Carriers()::monitor);
    }
  }

  private void monitor() {
    try {
      while (!CALLS.isEmpty() || added > 0) {
        Thread probe = Thread.startVirtualThread(() -> {});
        Thread.sleep(INTERVAL);
        long running = CALLS.stream().filter(it -> it.getState() == Thread.State.RUNNABLE).count();
        setAdded((int) Math.min(running, probe.isAlive() ? MAX_ADDED : added));
      }
      IS_MONITORED.set(false);
      startMonitor();
    } catch (JMException | InterruptedException e) {
      LoggerFactory.getLogger(Carriers.class)
          .warn(
              "Cannot add carrier threads, so calls that compute or are pinned delay others. Set troupe.calls.threads = platform",
              e);
    }
  }

  private void setAdded(int wanted) throws JMException {
    if (wanted != added) {
      var server = ManagementFactory.getPlatformMBeanServer();
      var scheduler = new ObjectName(SCHEDULER);
      int configured = Math.max(1, (Integer) server.getAttribute(scheduler, PARALLELISM) - added);
      server.setAttribute(scheduler, new Attribute(PARALLELISM, configured + wanted));
      added = wanted;
    }
  }
}
