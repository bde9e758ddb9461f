package dev.troupe.membership.quality;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Parses the arrival times of one peer's heartbeats. The input has one integer or decimal per line,
 * from any origin and strictly increasing. {@code #} starts a comment.
 */
public final class Arrivals {

  private static final double LATEST = 1e20; // nanoseconds: three thousand years

  private Arrivals() {}

  /** Reads times in milliseconds, and returns them as nanoseconds since the first. */
  public static List<Long> read(BufferedReader lines) throws IOException {
    return read(lines, TimeUnit.MILLISECONDS);
  }

  /**
   * Reads all times, and returns them as nanoseconds since the first.
   *
   * @param unit the unit of the input
   * @throws IllegalArgumentException if a line is invalid, or there are fewer than two times
   */
  public static List<Long> read(BufferedReader lines, TimeUnit unit) throws IOException {
    String name = unit.name().toLowerCase(Locale.ROOT);
    double nanos = unit.toNanos(1);
    var arrivals = new ArrayList<Long>();
    double first = 0;
    double before = 0;
    String textBefore = "";
    int number = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      number++;
      String text = line.replaceFirst("#.*", "").strip();
      if (text.isEmpty()) {
        continue;
      }
      double time = time(text, number, nanos, name);
      if (arrivals.isEmpty()) {
        first = time;
      } else if (time <= before) {
        throw new IllegalArgumentException(
            "line %d: %s is not after the %s before it: sort the arrivals and remove duplicates"
                .formatted(number, text, textBefore));
      }
      before = time;
      textBefore = text;
      arrivals.add((long) ((time - first) * nanos));
    }
    if (arrivals.size() < 2) {
      throw new IllegalArgumentException(
          "%d arrivals: two or more are needed, one per line, in %s"
              .formatted(arrivals.size(), name));
    }
    return arrivals;
  }

  private static double time(String text, int number, double nanos, String unit) {
    try {
      double time = Double.parseDouble(text);
      if (Math.abs(time) * nanos <= LATEST) {
        return time;
      }
      if (Double.isFinite(time)) {
        throw new IllegalArgumentException(
            "line %d: %s %s are more than three thousand years: check the unit"
                .formatted(number, text, unit));
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new IllegalArgumentException(
        "line %d: '%s' is not a number of %s, such as 1532.25".formatted(number, text, unit));
  }
}
