package dev.troupe.benchmarks.churn;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Measures one node's traffic, and its peak in any ten seconds. */
final class TrafficMeter {

  /** The length of the sliding window. */
  static final Duration WINDOW = Duration.ofSeconds(10);

  private record Sent(long at, int bytes) {}

  private final Deque<Sent> window = new ArrayDeque<>();
  private long inWindow;
  private long max;
  private long bytes;
  private long messages;

  /**
   * Records a sent message.
   *
   * @param now in nanoseconds; never decreases
   */
  void sent(int size, long now) {
    while (!window.isEmpty() && now - window.peek().at() >= WINDOW.toNanos()) {
      inWindow -= window.poll().bytes();
    }
    window.add(new Sent(now, size));
    inWindow += size;
    max = Math.max(max, inWindow);
    bytes += size;
    messages++;
  }

  /** Returns the peak rate over any ten seconds, in kbit/s. */
  double maxKilobits() {
    return kilobits(max, WINDOW);
  }

  long bytes() {
    return bytes;
  }

  long messages() {
    return messages;
  }

  static double kilobits(double bytes, Duration time) {
    return bytes * 8 / 1_000 / (time.toMillis() / 1e3);
  }
}
