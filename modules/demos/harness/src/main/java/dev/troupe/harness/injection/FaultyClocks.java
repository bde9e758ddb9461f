package dev.troupe.harness.injection;

import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.WallClock;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.function.LongSupplier;

/**
 * The clocks of a node under test, skewed on the launcher's command. The launcher keeps its own
 * copy for each node, so that the skew survives a restart of the process.
 */
public final class FaultyClocks {

  /**
   * A command of the launcher, sent as a line such as {@code PT-30S 1.05}.
   *
   * @param forward the step of the wall clock; negative to go back
   * @param rate the rate of both clocks from now on
   */
  public record Change(Duration forward, double rate) {

    /**
     * @throws SettingsException if the line is malformed
     */
    static Change parse(String line) {
      String[] words = line.split(" ");
      try {
        double rate = words.length == 2 ? Double.parseDouble(words[1]) : 0;
        if (rate > 0 && Double.isFinite(rate)) {
          return new Change(Duration.parse(words[0]), rate);
        }
      } catch (DateTimeParseException | NumberFormatException e) {
        // reported below
      }
      throw new SettingsException(
          "'%s' is not a clock change: give a duration and a rate above 0, such as PT-30S 1.05"
              .formatted(line));
    }

    /** Returns the line that {@link #parse} reads. */
    @Override
    public String toString() {
      return forward + " " + rate;
    }
  }

  private final LongSupplier time;

  // All in nanoseconds, as of the last change.
  private long since;
  private long monotonic;
  private long jumped;
  private double rate = 1;

  /** Creates clocks that are correct until they are changed. */
  public FaultyClocks() {
    this(System.nanoTime());
  }

  private FaultyClocks(long start) {
    this(() -> System.nanoTime() - start);
  }

  /**
   * @param time the true time, in nanoseconds from 0
   */
  FaultyClocks(LongSupplier time) {
    this.time = time;
  }

  /**
   * Returns clocks with one change already applied.
   *
   * @throws SettingsException if the line is not a {@link Change}
   */
  static FaultyClocks after(String line) {
    var clocks = new FaultyClocks();
    clocks.change(Change.parse(line));
    return clocks;
  }

  public synchronized void change(Change change) {
    long now = time.getAsLong();
    monotonic = monotonic(now);
    since = now;
    jumped += change.forward().toNanos();
    rate = change.rate();
  }

  /** Returns the single change that gives correct clocks the current offset and rate of these. */
  public synchronized Change sum() {
    return new Change(Duration.ofNanos(ahead()), rate);
  }

  /** Wraps a node's context so that it uses these clocks. */
  NodeContext over(NodeContext node) {
    return new Victim(node, this::monotonic, () -> node.wall().now().plusNanos(ahead()));
  }

  /** Synchronized with rate changes; otherwise a reading could be greater than the next one. */
  private synchronized long monotonic() {
    return monotonic(time.getAsLong());
  }

  private synchronized long ahead() {
    long now = time.getAsLong();
    return monotonic(now) - now + jumped;
  }

  private long monotonic(long now) {
    return monotonic + (long) ((now - since) * rate);
  }

  private record Victim(NodeContext node, MonotonicClock monotonic, WallClock wall)
      implements Delegated {}
}
