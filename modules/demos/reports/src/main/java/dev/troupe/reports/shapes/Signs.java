package dev.troupe.reports.shapes;

import dev.troupe.harness.recording.Marks;
import dev.troupe.simulation.chart.Svg;

/** Symbols for events and arrows. They differ in shape, so they do not rely on colour. */
public final class Signs {
  private static final double R = 4.5;
  private static final double HEAD = 7;

  private Signs() {}

  public static Svg draw(Marks.Sign sign, double x, double y) {
    String style = sign.colour().style;
    return switch (sign.symbol()) {
      case DIAMOND -> closed(style, x, y - R, x + R, y, x, y + R, x - R, y);
      case SQUARE -> square(style, x, y);
      case DOWN -> closed(style, x - R, y - R + 1, x + R, y - R + 1, x, y + R - 1);
      case UP -> closed(style, x - R, y + R - 1, x + R, y + R - 1, x, y - R + 1);
      case CIRCLE -> circle(style, x, y);
      case LINE -> Svg.path("batches", "M8 7v6M14 7v6M20 7v6"); // three lines, for the legend
    };
  }

  /** Draws the head of an arrow from the first point to the second. */
  public static Svg head(double x1, double y1, double x2, double y2) {
    double length = Math.max(1e-6, Math.hypot(x2 - x1, y2 - y1));
    double dx = (x2 - x1) / length;
    double dy = (y2 - y1) / length;
    double x = x2 - HEAD * dx;
    double y = y2 - HEAD * dy;
    double w = HEAD / 2.4;
    return closed("head", x2, y2, x - w * dy, y + w * dx, x + w * dy, y - w * dx);
  }

  private static Svg circle(String style, double x, double y) {
    return Svg.path(
        style,
        "M%1$s %3$sA1 1 0 0 0 %2$s %3$sA1 1 0 0 0 %1$s %3$sz"
            .formatted(Svg.px(x - R), Svg.px(x + R), Svg.px(y)));
  }

  private static Svg square(String style, double x, double y) {
    double r = R - 0.5;
    return closed(style, x - r, y - r, x + r, y - r, x + r, y + r, x - r, y + r);
  }

  /** Returns the path commands of a cross. */
  public static String cross(double x, double y, double r) {
    String d = Svg.px(2 * r);
    return "M%s %sl%s %sm0-%sl-%s %s".formatted(Svg.px(x - r), Svg.px(y - r), d, d, d, d, d);
  }

  private static Svg closed(String style, double... points) {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < points.length; i += 2) {
      path.append(i == 0 ? "M" : "L").append(Svg.px(points[i]) + " " + Svg.px(points[i + 1]));
    }
    return Svg.path(style, path.append('z').toString());
  }
}
