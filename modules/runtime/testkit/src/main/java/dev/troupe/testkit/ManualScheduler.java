package dev.troupe.testkit;

import com.typesafe.config.Config;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * The clock and the timers of a {@link ProtocolTestKit}. Pekko's {@code ManualTime} fires all
 * timers of a period at once, which a failure detector takes for a pause of its node. This one
 * stops at each.
 */
final class ManualScheduler extends AbstractScheduler {

  private record Due(long nanos, long sequence) {}

  private final NavigableMap<Due, Runnable> timers =
      new TreeMap<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::sequence));
  private long nanos;
  private long sequence;

  @SuppressWarnings("UnusedVariable") // Pekko looks for this signature.
  ManualScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {}

  synchronized long nanos() {
    return nanos;
  }

  /** Moves to the next timer and fires it, or moves to the limit and returns false. */
  boolean fireNext(long limit) {
    Runnable timer;
    synchronized (this) {
      if (timers.isEmpty() || timers.firstKey().nanos() > limit) {
        nanos = limit;
        return false;
      }
      nanos = timers.firstKey().nanos();
      timer = timers.pollFirstEntry().getValue();
    }
    timer.run();
    return true;
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
    var due = dueAfter(delay);
    if (delay.toNanos() > 0) {
      add(due, () -> executor.execute(task));
    } else {
      executor.execute(task);
    }
    var cancelled = new AtomicBoolean();
    return new Cancellable() {
      @Override
      public boolean cancel() {
        return remove(due) && cancelled.compareAndSet(false, true);
      }

      @Override
      public boolean isCancelled() {
        return cancelled.get();
      }
    };
  }

  /** A task takes no time, so a fixed rate equals a fixed delay. */
  @Override
  @SuppressWarnings("deprecation") // Pekko implements fixed rates with it.
  public Cancellable schedule(
      FiniteDuration first, FiniteDuration interval, Runnable task, ExecutionContext executor) {
    return scheduleWithFixedDelay(first, interval, task, executor);
  }

  @Override
  public double maxFrequency() {
    return 1000;
  }

  private synchronized Due dueAfter(FiniteDuration delay) {
    return new Due(Math.addExact(nanos, delay.toNanos()), sequence++);
  }

  private synchronized void add(Due due, Runnable timer) {
    timers.put(due, timer);
  }

  private synchronized boolean remove(Due due) {
    return timers.remove(due) != null;
  }
}
