package dev.troupe.reports.plot;

import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** Maps values to pixels, for one axis of a plot. */
final class PlotAxis {

  private static final int TICKS = 8;

  private final boolean logarithmic;
  private final boolean zero;
  private final double low;
  private final double high;
  private final double from;
  private final double to;

  /**
   * @param values the values that must be visible
   * @param from the pixel of the minimum
   * @param to the pixel of the maximum
   */
  PlotAxis(boolean logarithmic, double[] values, double from, double to) {
    this.logarithmic = logarithmic;
    this.from = from;
    this.to = to;
    this.zero = logarithmic && DoubleStream.of(values).anyMatch(v -> v <= 0);
    double max = DoubleStream.of(values).max().orElse(1);
    if (logarithmic) {
      double min = DoubleStream.of(values).filter(v -> v > 0).min().orElse(1);
      this.low = Math.floor(Math.log10(min) + 1e-9) - (zero ? 1 : 0);
      this.high = Math.max(low + 1, Math.ceil(Math.log10(Math.max(max, min)) - 1e-9));
    } else {
      this.low = Math.min(0, DoubleStream.of(values).min().orElse(0));
      this.high = max > low ? max : low + 1;
    }
  }

  double at(double value) {
    double shown = logarithmic ? (value > 0 ? Math.log10(value) : low) : value;
    return from + (Math.max(low, shown) - low) / (high - low) * (to - from);
  }

  /** Returns round values within the range. */
  List<Double> ticks() {
    var ticks = new ArrayList<Double>();
    double least = (high - low) / TICKS;
    double step = logarithmic ? Math.max(1, Math.ceil(least)) : Axis.roundStep(least);
    for (long i = (long) Math.ceil(low / step - 1e-9); i * step <= high + 1e-9 * step; i++) {
      ticks.add(logarithmic ? Math.pow(10, i * step) : i * step);
    }
    return ticks;
  }

  /** Formats a tick. On a logarithmic axis, the tick below the smallest power of ten is 0. */
  String label(double value) {
    if (zero && Math.log10(value) < low + 1e-9) {
      return "0";
    }
    double size = Math.abs(value);
    return size != 0 && (size < 0.01 || size >= 1e6)
        ? String.format(Locale.ROOT, "%.0e", value)
        : Texts.number(value);
  }
}
