package dev.troupe.simulation.guard;

import static dev.troupe.simulation.kernel.SimulatedThread.FOREVER;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.troupe.simulation.kernel.SimulatedThread;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The blocking calls that take simulated time on a {@link SimulatedThread}. Each public method has
 * the name and the parameters of the one that it replaces, after its receiver.
 *
 * <p>Any other kind of wait fails the run. So a step or job must not sleep inside a {@code
 * synchronized} block that another call needs.
 */
public final class Waits {
  private interface Wait {
    void run() throws InterruptedException;
  }

  private Waits() {}

  public static void sleep(long millis) throws InterruptedException {
    sleep(millis, 0);
  }

  public static void sleep(long millis, int nanos) throws InterruptedException {
    if (SimulatedThread.current() == null || millis < 0) {
      Ambient.refuse("java.lang.Thread.sleep");
      Thread.sleep(millis, nanos);
    } else {
      sleep(Duration.ofMillis(millis).plusNanos(nanos));
    }
  }

  public static void sleep(Duration time) throws InterruptedException {
    if (SimulatedThread.current() == null) {
      Ambient.refuse("java.lang.Thread.sleep");
      Thread.sleep(time);
    } else {
      sleep(NANOSECONDS, NANOSECONDS.convert(time));
    }
  }

  public static void sleep(TimeUnit unit, long time) throws InterruptedException {
    var thread = SimulatedThread.current();
    if (thread == null) {
      unit.sleep(time);
    } else {
      thread.await(() -> false, unit.toNanos(time));
    }
  }

  public static void parkNanos(long nanos) {
    if (SimulatedThread.current() == null) {
      LockSupport.parkNanos(nanos);
      return;
    }
    try {
      sleep(NANOSECONDS, nanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public static Object join(CompletableFuture<?> future) {
    uninterruptibly(() -> awaitCompletion(future, FOREVER));
    return future.join();
  }

  public static Object get(Future<?> future) throws InterruptedException, ExecutionException {
    awaitCompletion(future, FOREVER);
    return future.get();
  }

  public static Object get(Future<?> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    awaitCompletion(future, unit.toNanos(time));
    return future.get(SimulatedThread.current() == null ? time : 0, unit);
  }

  /** Fails the run if an actor waits for a {@link CompletableFuture}. */
  private static void awaitCompletion(Future<?> future, long nanos) throws InterruptedException {
    var thread = SimulatedThread.current();
    if (thread == null) {
      if (future instanceof CompletableFuture<?> completable) {
        Ambient.waitFor(completable);
      }
    } else if (future instanceof CompletionStage<?> stage) {
      stage.whenCompleteAsync((value, failure) -> thread.wake(), Runnable::run);
      thread.await(future::isDone, nanos);
    } else {
      thread.poll(future::isDone, nanos);
    }
  }

  public static void await(CountDownLatch latch) throws InterruptedException {
    until(() -> latch.getCount() == 0);
    latch.await();
  }

  public static boolean await(CountDownLatch latch, long time, TimeUnit unit)
      throws InterruptedException {
    return latch.await(until(() -> latch.getCount() == 0, time, unit), unit);
  }

  public static void acquire(Semaphore semaphore) throws InterruptedException {
    acquire(semaphore, 1);
  }

  public static void acquire(Semaphore semaphore, int permits) throws InterruptedException {
    until(() -> semaphore.availablePermits() >= permits);
    semaphore.acquire(permits);
  }

  public static void acquireUninterruptibly(Semaphore semaphore) {
    uninterruptibly(() -> until(() -> semaphore.availablePermits() > 0));
    semaphore.acquireUninterruptibly();
  }

  public static boolean tryAcquire(Semaphore semaphore, long time, TimeUnit unit)
      throws InterruptedException {
    return tryAcquire(semaphore, 1, time, unit);
  }

  public static boolean tryAcquire(Semaphore semaphore, int permits, long time, TimeUnit unit)
      throws InterruptedException {
    return semaphore.tryAcquire(
        permits, until(() -> semaphore.availablePermits() >= permits, time, unit), unit);
  }

  public static Object take(BlockingQueue<?> queue) throws InterruptedException {
    until(() -> !queue.isEmpty());
    return queue.take();
  }

  public static Object poll(BlockingQueue<?> queue, long time, TimeUnit unit)
      throws InterruptedException {
    return queue.poll(until(() -> !queue.isEmpty(), time, unit), unit);
  }

  public static <T> void put(BlockingQueue<T> queue, T element) throws InterruptedException {
    until(() -> queue.remainingCapacity() > 0);
    queue.put(element);
  }

  public static <T> boolean offer(BlockingQueue<T> queue, T element, long time, TimeUnit unit)
      throws InterruptedException {
    return queue.offer(element, until(() -> queue.remainingCapacity() > 0, time, unit), unit);
  }

  public static void lock(Lock lock) {
    uninterruptibly(() -> until(() -> isFree(lock)));
    lock.lock();
  }

  public static void lockInterruptibly(Lock lock) throws InterruptedException {
    until(() -> isFree(lock));
    lock.lockInterruptibly();
  }

  public static boolean tryLock(Lock lock, long time, TimeUnit unit) throws InterruptedException {
    return lock.tryLock(until(() -> isFree(lock), time, unit), unit);
  }

  private static boolean isFree(Lock lock) {
    return !(lock instanceof ReentrantLock it) || !it.isLocked() || it.isHeldByCurrentThread();
  }

  private static void until(BooleanSupplier condition) throws InterruptedException {
    until(condition, FOREVER, MILLISECONDS);
  }

  /** Waits if the caller is a simulated thread, and returns the timeout for the real call. */
  private static long until(BooleanSupplier condition, long time, TimeUnit unit)
      throws InterruptedException {
    var thread = SimulatedThread.current();
    if (thread == null) {
      return time;
    }
    thread.poll(condition, unit.toNanos(time));
    return 0;
  }

  private static void uninterruptibly(Wait wait) {
    try {
      wait.run();
    } catch (InterruptedException e) {
      uninterruptibly(wait);
      Thread.currentThread().interrupt();
    }
  }
}
