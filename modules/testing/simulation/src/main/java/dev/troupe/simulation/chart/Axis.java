package dev.troupe.simulation.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apiguardian.api.API;

/**
 * Maps time to pixels.
 *
 * @param from seconds at the left edge
 * @param to seconds at the right edge
 * @param left pixel of the left edge
 * @param right pixel of the right edge
 * @param unit the suffix of each label
 */
@API(status = API.Status.INTERNAL)
public record Axis(double from, double to, double left, double right, String unit) {
  private static final int TICKS = 12;

  /** Creates an axis in seconds. */
  public Axis(double from, double to, double left, double right) {
    this(from, to, left, right, " s");
  }

  public double x(double seconds) {
    return left + (seconds - from) / (to - from) * (right - left);
  }

  /** Like {@link #x}, but clamped to the chart. */
  public double clamped(double seconds) {
    return Math.max(left, Math.min(right, x(seconds)));
  }

  public boolean shows(double seconds) {
    return seconds >= from && seconds <= to;
  }

  /** Returns whether any part of this span is within the chart. */
  public boolean shows(double start, double end) {
    return end >= from && start <= to;
  }

  /** Returns at most a dozen round times. */
  public List<Double> ticks() {
    double step = roundStep((to - from) / TICKS);
    List<Double> ticks = new ArrayList<>();
    for (long i = (long) Math.ceil(from / step - 1e-9); i * step <= to + 1e-9; i++) {
      ticks.add(i * step);
    }
    return ticks;
  }

  /** Formats a tick with the decimals that its step needs. */
  public String label(double tick) {
    double step = roundStep((to - from) / TICKS);
    int decimals = Math.max(0, (int) Math.ceil(-Math.log10(step) - 1e-9));
    return String.format(Locale.ROOT, "%." + decimals + "f%s", tick, unit);
  }

  /** Returns the smallest step of 1, 2 or 5 times a power of ten that is at least this long. */
  public static double roundStep(double least) {
    double power = Math.pow(10, Math.floor(Math.log10(least)));
    for (double factor : new double[] {1, 2, 5}) {
      if (factor * power >= least - 1e-12) {
        return factor * power;
      }
    }
    return 10 * power;
  }
}
