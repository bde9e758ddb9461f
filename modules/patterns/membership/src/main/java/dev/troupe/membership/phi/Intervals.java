package dev.troupe.membership.phi;

/** A sliding window of intervals in microseconds, with a running mean and standard deviation. */
final class Intervals {

  private final long[] ring;
  private final long origin;
  private int size;
  private int next;
  private double sum;
  private double squares;

  /**
   * @param max the window size
   * @param expected the expected interval; sums are kept relative to it, to avoid cancellation when
   *     large squares are subtracted
   */
  Intervals(int max, long expected) {
    this.ring = new long[max];
    this.origin = expected;
  }

  void add(long micros) {
    if (size == ring.length) {
      count(ring[next], -1);
    } else {
      size++;
    }
    ring[next] = micros;
    count(micros, 1);
    next = (next + 1) % ring.length;
    if (next == 0) {
      recount(); // discard accumulated rounding errors
    }
  }

  private void count(long micros, int sign) {
    double off = micros - origin;
    sum += sign * off;
    squares += sign * off * off;
  }

  private void recount() {
    sum = 0;
    squares = 0;
    for (int i = 0; i < size; i++) {
      count(ring[i], 1);
    }
  }

  double mean() {
    return origin + sum / size;
  }

  double deviation() {
    double off = sum / size;
    return Math.sqrt(Math.max(0, squares / size - off * off));
  }
}
