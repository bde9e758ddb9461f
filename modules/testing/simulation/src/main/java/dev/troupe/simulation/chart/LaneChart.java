package dev.troupe.simulation.chart;

import java.util.List;
import org.apiguardian.api.API;

/** A chart with one lane per node, over an interval of time. */
@API(status = API.Status.INTERNAL)
public final class LaneChart {
  public static final double WIDTH = 1000;
  public static final double LEFT = 98;
  public static final double RIGHT = 990;
  private static final double TOP = 24;
  private static final double GAP = 5;
  private static final double BOTTOM = 6;

  private LaneChart() {}

  /** Returns an axis for this interval with the width of these charts. */
  public static Axis axis(double from, double to) {
    return new Axis(from, to, LEFT, RIGHT);
  }

  /** Draws the lanes from top to bottom. The description is for screen readers. */
  public static Svg draw(String description, List<? extends Lane> lanes, Axis axis) {
    double height =
        TOP + lanes.stream().mapToDouble(lane -> lane.height() + GAP).sum() - GAP + BOTTOM;
    Svg chart = Svg.chart(WIDTH, height, description);
    double y = TOP;
    for (Lane lane : lanes) {
      chart.with(Svg.rect("lane", LEFT, y, RIGHT - LEFT, lane.height()));
      chart.with(Svg.text("lane-name", LEFT - 10, y + 29, shortened(lane.name())).tip(lane.name()));
      y += lane.height() + GAP;
    }
    chart.with(grid(axis, TOP, y - GAP));
    y = TOP;
    for (Lane lane : lanes) {
      chart.with(lane.draw(y));
      y += lane.height() + GAP;
    }
    return chart;
  }

  /** Draws vertical grid lines with their labels. */
  public static Svg grid(Axis axis, double top, double bottom) {
    Svg grid = Svg.group("grid");
    for (double tick : axis.ticks()) {
      double x = axis.x(tick);
      String anchor =
          x > axis.right() - 16 ? "tick end" : x < axis.left() + 8 ? "tick start" : "tick";
      grid.with(Svg.line("grid-line", x, top - 4, x, bottom));
      grid.with(Svg.text(anchor, x, top - 9, axis.label(tick)));
    }
    return grid;
  }

  public static String shortened(String name) {
    return name.length() <= 10 ? name : name.substring(0, 9) + "…";
  }

  /** One lane of the chart. */
  public interface Lane {
    String name();

    double height();

    /** Draws the lane with its upper edge at {@code y}. */
    Svg draw(double y);
  }
}
