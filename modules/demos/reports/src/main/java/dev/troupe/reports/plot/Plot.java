package dev.troupe.reports.plot;

import java.util.List;

/**
 * Curves over one pair of axes.
 *
 * @param x the horizontal axis
 * @param y the vertical axis
 * @param curves at most {@link #MAX_CURVES}
 */
public record Plot(String title, Scale x, Scale y, List<Curve> curves) {

  /**
   * An axis.
   *
   * @param label including the unit
   * @param logarithmic whether it is in powers of ten; 0 is then drawn below all other values
   */
  public record Scale(String label, boolean logarithmic) {}

  /**
   * A named series.
   *
   * @param points in the order in which they are connected
   */
  public record Curve(String name, List<Point> points) {
    public Curve {
      points = List.copyOf(points);
    }
  }

  /**
   * A point.
   *
   * @param name its tooltip; {@code ""} for none
   */
  public record Point(double x, double y, String name) {
    public Point {
      if (!Double.isFinite(x) || !Double.isFinite(y)) {
        throw new IllegalArgumentException("a point at %s, %s cannot be drawn".formatted(x, y));
      }
    }
  }

  /** The number of distinct curve colours. */
  public static final int MAX_CURVES = 6;

  public Plot {
    curves = List.copyOf(curves);
    if (curves.isEmpty() || curves.size() > MAX_CURVES) {
      throw new IllegalArgumentException(
          "%d curves: a plot has 1 to %d".formatted(curves.size(), MAX_CURVES));
    }
  }
}
