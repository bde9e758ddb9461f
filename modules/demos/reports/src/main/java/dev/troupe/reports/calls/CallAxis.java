package dev.troupe.reports.calls;

import dev.troupe.checkers.Counterexample.Step;
import dev.troupe.simulation.chart.LaneChart;
import dev.troupe.simulation.chart.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An axis of order rather than time, because calls may take a microsecond or a minute and a
 * counterexample depends only on their order. Each invocation and completion has its own position,
 * spaced so that every bar fits its label.
 */
public final class CallAxis {
  /** Longer labels are truncated; the tooltip has the full text. */
  private static final int MAX_LETTERS = 44;

  private static final double LETTER = 7;
  private static final double SEAL = 20;
  private static final double PADDING = 18;
  private static final double GAP = 14;

  private record Boundary(long index, int step, boolean ends) {}

  private final double[] left;
  private final double[] right;
  private final double end;

  CallAxis(List<Step> steps) {
    left = new double[steps.size()];
    right = new double[steps.size()];
    double x = LaneChart.LEFT;
    for (Boundary boundary : boundaries(steps)) {
      x += GAP;
      if (boundary.ends()) {
        x = Math.max(x, left[boundary.step()] + least(steps.get(boundary.step())));
        right[boundary.step()] = x;
      } else {
        left[boundary.step()] = x;
      }
    }
    double last = x + GAP;
    for (int i = 0; i < left.length; i++) {
      if (right[i] == 0) { // The call may still be in progress.
        last = Math.max(last, left[i] + least(steps.get(i)) + 3 * GAP);
      }
    }
    // Stretch a few calls to the full width.
    double stretch = Math.max(1, (LaneChart.RIGHT - LaneChart.LEFT) / (last - LaneChart.LEFT));
    end = LaneChart.LEFT + (last - LaneChart.LEFT) * stretch;
    for (int i = 0; i < left.length; i++) {
      left[i] = LaneChart.LEFT + (left[i] - LaneChart.LEFT) * stretch;
      right[i] = right[i] == 0 ? end : LaneChart.LEFT + (right[i] - LaneChart.LEFT) * stretch;
    }
  }

  private static List<Boundary> boundaries(List<Step> steps) {
    List<Boundary> boundaries = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      boundaries.add(new Boundary(steps.get(i).call().invocation().index(), i, false));
      long ended = steps.get(i).call().endIndex();
      if (ended != Long.MAX_VALUE) {
        boundaries.add(new Boundary(ended, i, true));
      }
    }
    boundaries.sort(Comparator.comparingLong(Boundary::index).thenComparing(Boundary::ends));
    return boundaries;
  }

  private static double least(Step step) {
    return text(step).length() * LETTER + PADDING + (step.place().isPresent() ? SEAL : 0);
  }

  public static String text(Step step) {
    return Texts.clipped(step.text(), MAX_LETTERS);
  }

  double left(int step) {
    return left[step];
  }

  double right(int step) {
    return right[step];
  }

  /** Returns the position at which calls with an unknown outcome fade out. */
  double end() {
    return end;
  }

  double width() {
    return Math.max(LaneChart.WIDTH, end + 10);
  }
}
