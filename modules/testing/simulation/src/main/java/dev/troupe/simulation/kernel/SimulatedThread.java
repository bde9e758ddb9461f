package dev.troupe.simulation.kernel;

import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.apiguardian.api.API;

/**
 * A thread of a node, which can block in simulated time. It is a real thread that takes turns with
 * the loop's: one step resumes it, and waits until it blocks or ends. So only one thread ever runs,
 * and the seed decides which.
 */
@API(status = API.Status.INTERNAL)
public final class SimulatedThread {
  /** The timeout of a wait that has none. */
  public static final long FOREVER = Long.MAX_VALUE;

  /** Unwinds the thread of a dead node, which closes its connections as a crash would. */
  private static final class Killed extends InternalError {}

  /** Code that catches every error and waits again is left blocked after this many. */
  private static final int MAX_KILLS = 100;

  private final Loop loop;
  private final Host host;
  private final String name;
  private final Runnable body;
  private final Semaphore resumed = new Semaphore(0);
  private final Semaphore suspended = new Semaphore(0);
  private boolean isStarted;
  private boolean isBlocked;
  private boolean isWaking;
  private boolean hasPendingInterrupt;
  private int kills;

  private SimulatedThread(Loop loop, Host host, String name, Runnable body) {
    this.loop = loop;
    this.host = host;
    this.name = name;
    this.body = body;
  }

  /** Starts a thread in a later step. */
  public static void start(Loop loop, Host host, String name, Runnable body) {
    if (loop.admit("a call")) {
      loop.submit(
          new Task(host, "thread", name, new SimulatedThread(loop, host, name, body)::resume));
    }
  }

  /** Returns the caller's thread, or {@code null} in an actor and outside a simulation. */
  public static SimulatedThread current() {
    Loop loop = Loop.running();
    return loop == null ? null : loop.threads.current;
  }

  Host host() {
    return host;
  }

  /** Runs the thread within the current step, until it blocks or ends. */
  void resume() {
    Thread driver = loop.threads.running;
    loop.threads.current = this;
    if (isStarted) {
      resumed.release();
    } else {
      isStarted = true;
      // Not from a pool, whose thread-local values would pass from one run to another.
      Thread thread =
          Thread.ofPlatform()
              .daemon()
              .inheritInheritableThreadLocals(false)
              .name(name)
              .unstarted(this::run);
      thread.setContextClassLoader(driver.getContextClassLoader());
      thread.start();
    }
    try {
      suspended.acquire();
    } catch (InterruptedException byWatchdog) {
      loop.fail("the simulation was interrupted", byWatchdog);
      loop.threads.running.interrupt();
    }
    loop.threads.running = driver;
    loop.threads.current = null;
  }

  private void run() {
    loop.threads.running = Thread.currentThread();
    try {
      loop.runAttached(body);
    } catch (Throwable thrown) {
      if (host.alive()) {
        loop.fail("the thread %s of %s threw %s".formatted(name, host.name(), thrown), thrown);
      }
    } finally {
      suspended.release();
    }
  }

  /** Makes the thread check again what it waits for. */
  public void wake() {
    if (isBlocked && !isWaking && !loop.isOver() && loop.admit("a wake-up")) {
      isWaking = true;
      loop.submit(new Task(host, "thread", name, this::resume));
    }
  }

  public void interrupt() {
    if (this == loop.threads.current) {
      Thread.currentThread().interrupt();
    } else {
      hasPendingInterrupt = true;
      wake();
    }
  }

  /**
   * Blocks until the condition holds. It is checked after each {@link #wake}.
   *
   * @param nanos the timeout, by the node's clock
   * @return false after the timeout
   */
  public boolean await(BooleanSupplier condition, long nanos) throws InterruptedException {
    boolean isTimed = nanos < FOREVER / 4;
    long end = isTimed ? loop.nanos() + host.toLoopNanos(Math.max(0, nanos)) : FOREVER;
    Alarm alarm = isTimed ? loop.at(end, new Task(host, "timer", name, this::wake)) : null;
    try {
      while (!condition.getAsBoolean()) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (loop.nanos() >= end) {
          return false;
        }
        block();
      }
      return true;
    } finally {
      if (alarm != null && alarm.isSet()) {
        alarm.cancel();
      }
    }
  }

  /** Like {@link #await}, for a condition that nothing reports. It is checked after every step. */
  public boolean poll(BooleanSupplier condition, long nanos) throws InterruptedException {
    loop.threads.polled.put(this, condition);
    try {
      return await(condition, nanos);
    } finally {
      loop.threads.polled.remove(this);
    }
  }

  private void block() {
    if (host.alive()) {
      loop.threads.blocked.add(this);
      isBlocked = true;
      suspend();
      isBlocked = false;
      isWaking = false;
      loop.threads.blocked.remove(this);
    }
    if (!host.alive()) {
      if (++kills > MAX_KILLS) {
        suspend();
      }
      throw new Killed();
    }
    if (hasPendingInterrupt) {
      hasPendingInterrupt = false;
      Thread.currentThread().interrupt();
    }
  }

  private void suspend() {
    suspended.release();
    resumed.acquireUninterruptibly();
    loop.threads.running = Thread.currentThread();
  }
}
