package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import dev.troupe.simulation.kernel.Alarm;
import dev.troupe.simulation.kernel.Host;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Names;
import dev.troupe.simulation.kernel.Task;
import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.LoggingAdapter;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Implements Pekko's scheduler with the loop's alarms. Delays are measured by the node's own clock.
 */
@API(status = API.Status.INTERNAL)
public final class LoopScheduler extends AbstractScheduler implements Closeable {

  private final Loop loop = Loop.running();
  private final Host host = loop.host();
  private final long tickNanos; // 0 if delays are not checked
  private boolean closed;

  /** Called by Pekko in a step of the starting node. */
  public LoopScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
    boolean isChecked = ((Incarnation) host).node().sharedState().checks().timerLimit();
    tickNanos = isChecked ? config.getDuration("pekko.scheduler.tick-duration").toNanos() : 0;
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable body, ExecutionContext executor) {
    checkLimit(delay);
    Entry entry = new Entry(Long.MIN_VALUE, body, executor);
    entry.arm(delay.toNanos());
    return entry;
  }

  /** Schedules at a fixed rate by the node's clock, regardless of when the previous run ended. */
  @Override
  @Deprecated // deprecated only for callers: scheduleAtFixedRate delegates to it
  public Cancellable schedule(
      FiniteDuration initialDelay,
      FiniteDuration interval,
      Runnable body,
      ExecutionContext executor) {
    checkLimit(initialDelay);
    checkLimit(interval);
    Entry entry = new Entry(interval.toNanos(), body, executor);
    entry.arm(initialDelay.toNanos());
    return entry;
  }

  private void checkLimit(FiniteDuration delay) {
    if (tickNanos > 0 && delay.toNanos() / tickNanos > Integer.MAX_VALUE) {
      loop.fail(
          "a timer of %s has a delay of %d days, but a real Pekko scheduler throws above %d days. Cap the delay, and set the timer again when it fires"
              .formatted(
                  host.name(),
                  delay.toDays(),
                  Duration.ofNanos(tickNanos).multipliedBy(Integer.MAX_VALUE).toDays()),
          new Throwable("the timer was set here"));
    }
  }

  @Override
  public double maxFrequency() {
    return 1_000_000; // alarms are exact, but Pekko needs a finite frequency
  }

  @Override
  public void close() {
    closed = true;
  }

  private final class Entry implements Cancellable {
    private final long interval;
    private final Runnable body;
    private final ExecutionContext executor;
    private Alarm alarm;
    private boolean cancelled;

    private Entry(long interval, Runnable body, ExecutionContext executor) {
      this.interval = interval;
      this.body = body;
      this.executor = executor;
    }

    private void arm(long delay) {
      if (!loop.admit("a timer")) {
        return;
      }
      if (closed) {
        throw new IllegalStateException("cannot enqueue after timer shutdown");
      }
      long at = loop.nanos() + host.toLoopNanos(Math.max(0, delay));
      alarm =
          loop.at(
              at < 0 ? Long.MAX_VALUE : at, new Task(host, "timer", Names.of(body), this::fire));
    }

    private void fire() {
      if (closed || cancelled) {
        return;
      }
      if (interval > 0) {
        arm(interval);
      }
      executor.execute(body);
    }

    @Override
    public boolean cancel() {
      boolean first = !cancelled && alarm != null && (interval > 0 || alarm.isSet());
      cancelled = true;
      if (alarm != null) {
        alarm.cancel();
      }
      return first;
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }
  }
}
