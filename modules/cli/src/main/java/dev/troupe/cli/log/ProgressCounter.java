package dev.troupe.cli.log;

import java.io.PrintWriter;

/**
 * Counts items and reports the progress periodically, in whole lines because the output may be a
 * file.
 */
final class ProgressCounter {

  private static final long BETWEEN_NANOS = 5_000_000_000L;

  private final PrintWriter err;
  private final String what;
  private long count;
  private long toldAt = System.nanoTime();

  ProgressCounter(PrintWriter err, String what) {
    this.err = err;
    this.what = what;
  }

  void one() {
    count++;
    if (count % 1024 == 0 && System.nanoTime() - toldAt > BETWEEN_NANOS) {
      toldAt = System.nanoTime();
      err.println("%,d %s so far".formatted(count, what));
    }
  }

  long count() {
    return count;
  }
}
