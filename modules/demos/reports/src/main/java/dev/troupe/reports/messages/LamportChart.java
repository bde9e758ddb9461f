package dev.troupe.reports.messages;

import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.lanes.NodeLane;
import dev.troupe.reports.lanes.RunChart;
import dev.troupe.reports.lanes.Side;
import dev.troupe.reports.lanes.Timeline;
import dev.troupe.reports.lanes.Timeline.Write;
import dev.troupe.reports.messages.Flight.Fate;
import dev.troupe.reports.shapes.Labels;
import dev.troupe.reports.shapes.Labels.Box;
import dev.troupe.reports.shapes.Signs;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.FaultBands;
import dev.troupe.simulation.chart.LaneChart;
import dev.troupe.simulation.chart.Svg;
import dev.troupe.simulation.chart.Texts;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A Lamport diagram: one line per node, time to the right, and one arrow per message. Lost messages
 * end in a cross, and those that a fault delayed are highlighted.
 */
public final class LamportChart {
  private static final double TOP = 26;
  private static final double STRIP = 18;
  private static final double BETWEEN = 76;
  private static final double BOTTOM = 8;

  /** The drawn length of an arrow whose other end is outside the chart. */
  private static final double STUB_X = 34;

  private static final double STUB_Y = 30;

  /** A node's line, and the rows of its link faults below it. */
  private record Strip(NodeLane lane, double top, double bottom) {
    double middle() {
      return top + STRIP / 2;
    }
  }

  private final Recording recording;
  private final Timeline timeline;
  private final Axis axis;
  private final Flights flights;
  private final Kinds kinds;
  private final Map<String, Strip> strips = new LinkedHashMap<>();
  private final double height;

  private LamportChart(Side side, Axis axis, Flights flights, Kinds kinds) {
    this.recording = side.recording();
    this.timeline = side.timeline();
    this.axis = axis;
    this.flights = flights;
    this.kinds = kinds;
    double y = TOP;
    for (String node : recording.nodes()) {
      FaultBands bands = RunChart.faults(node, recording, axis);
      var lane = new NodeLane(node, recording, timeline, axis, bands);
      Strip strip = new Strip(lane, y, y + STRIP + bands.linkHeight());
      strips.put(node, strip);
      y = strip.bottom() + BETWEEN;
    }
    height = y - BETWEEN + BOTTOM;
  }

  public static Svg draw(Side side, Axis axis, Flights flights, Kinds kinds) {
    return new LamportChart(side, axis, flights, kinds).draw();
  }

  private Svg draw() {
    Svg chart =
        Svg.chart(LaneChart.WIDTH, height, recording.title() + ": messages between the nodes");
    strips.forEach(
        (node, strip) -> {
          chart.with(Svg.rect("lane", axis.left(), strip.top(), axis.right() - axis.left(), STRIP));
          chart.with(
              Svg.text(
                      "lane-name",
                      axis.left() - 10,
                      strip.middle() + 4.5,
                      LaneChart.shortened(node))
                  .tip(node));
        });
    chart.with(LaneChart.grid(axis, TOP, height - BOTTOM));
    strips.forEach((node, strip) -> chart.with(lifeline(node, strip)));
    List<Arrow> arrows = flights.all().stream().map(this::arrow).toList();
    Svg lines = Svg.group("messages");
    arrows.stream()
        .sorted(Comparator.comparingInt(Arrow::urgency))
        .forEach(arrow -> lines.with(line(arrow)));
    chart.with(lines);
    strips.forEach((node, strip) -> chart.with(marks(node, strip)));
    return chart.with(new ArrowNames(axis, labels(), this::style).draw(arrows));
  }

  /** Reserves the nodes' lines, so that no label covers them. */
  private Labels labels() {
    Labels labels = new Labels(new Box(axis.left(), TOP, axis.right(), height));
    strips
        .values()
        .forEach(s -> labels.take(new Box(axis.left(), s.top(), axis.right(), s.bottom())));
    return labels;
  }

  /** Draws the node's terms as leader, and its faults. */
  private Svg lifeline(String node, Strip strip) {
    Svg lifeline = Svg.group("life");
    for (var tenure : strip.lane().visibleTenures()) {
      double x = axis.clamped(tenure.start());
      double width = Math.max(1.5, axis.clamped(tenure.end()) - x);
      String style = "fill " + NodeLane.generation(tenure.generation());
      lifeline.with(
          Svg.rect(style, x, strip.top() + 5, width, STRIP - 10)
              .tip("%s leads in generation %d".formatted(node, tenure.generation())));
    }
    lifeline.with(strip.lane().faults().nodeBands(strip.top(), STRIP));
    return lifeline.with(strip.lane().faults().linkBands(strip.top() + STRIP));
  }

  /** Omits a symbol that would cover an identical one, which bounds the size of the chart. */
  private Svg marks(String node, Strip strip) {
    Svg marks = Svg.group("marks");
    Map<String, Double> last = new LinkedHashMap<>();
    for (Write write : timeline.writes()) {
      double x = axis.x(write.at());
      if (write.node().equals(node)
          && axis.shows(write.at())
          && x - last.getOrDefault(write.fate().name(), -9.0) > 2) {
        marks.with(written(write, x, strip));
        last.put(write.fate().name(), x);
      }
    }
    return strip.lane().marks(marks, strip.middle());
  }

  private static Svg written(Write write, double x, Strip strip) {
    Svg sign =
        switch (write.fate()) {
          case REFUSED -> Svg.path("refused", Signs.cross(x, strip.middle(), 3.5));
          case STALE -> Svg.rect("stale", x - 2, strip.top() + 2, 4, STRIP - 4);
          case CURRENT ->
              Svg.rect(
                  "fill " + NodeLane.generation(write.generation()),
                  x - 1,
                  strip.top() + 4,
                  2,
                  STRIP - 8);
        };
    return sign.tip(
        "%s s: write of %s, generation %d: %s, %s"
            .formatted(
                Texts.number(write.at()),
                write.by(),
                write.generation(),
                write.what(),
                switch (write.fate()) {
                  case REFUSED -> "refused";
                  case STALE -> "stale, but accepted";
                  case CURRENT -> "accepted";
                }));
  }

  private Arrow arrow(Flight flight) {
    Strip from = strips.get(flight.from());
    Strip to = strips.get(flight.to());
    boolean down = from.top() < to.top();
    double start = down ? from.bottom() : from.top();
    double end = down ? to.top() : to.bottom();
    int lanes = Math.abs(lane(flight.from()) - lane(flight.to()));
    double way = (down ? 1 : -1) * (STUB_Y + (lanes - 1) * 12);
    double x1 = axis.left() + Math.max(0, flight.sent() - axis.left());
    double x2 = Math.min(axis.right(), flight.received());
    if (flight.fate() == Fate.LOST) {
      return new Arrow(flight, x1, start, Math.min(axis.right(), x1 + 8), start + way * 1.4);
    }
    if (flight.fate() == Fate.LATE && flight.sent() < axis.left()) {
      return new Arrow(flight, Math.max(axis.left(), x2 - STUB_X), end - way, x2, end);
    }
    if (flight.fate() == Fate.LATE && flight.received() > axis.right()) {
      return new Arrow(flight, x1, start, Math.min(axis.right(), x1 + STUB_X), start + way);
    }
    return new Arrow(flight, x1, start, x2, end);
  }

  private int lane(String node) {
    return recording.nodes().indexOf(node);
  }

  private Svg line(Arrow arrow) {
    Flight flight = arrow.flight();
    boolean open =
        flight.fate() == Fate.LOST
            || flight.fate() == Fate.LATE && flight.received() > axis.right();
    Svg one =
        Svg.group("message " + style(flight))
            .with(Svg.line("shaft", arrow.x1(), arrow.y1(), arrow.x2(), arrow.y2()));
    if (!open) {
      one.with(Signs.head(arrow.x1(), arrow.y1(), arrow.x2(), arrow.y2()));
    } else if (flight.fate() == Fate.LOST) {
      one.with(Svg.path("shaft end-mark", Signs.cross(arrow.x2(), arrow.y2(), 4)));
    }
    return one.tip(tip(flight));
  }

  private String style(Flight flight) {
    String many = flight.count() > 1 ? " many" : "";
    return switch (flight.fate()) {
      case ARRIVED -> kinds.style(flight.kind()) + many;
      case LATE -> "late-message" + many;
      case LOST -> "lost-message" + many;
    };
  }

  private String tip(Flight flight) {
    String who = "%s %s → %s".formatted(flight.label(), flight.from(), flight.to());
    return switch (flight.fate()) {
      case LOST -> who + ": never received";
      case ARRIVED, LATE ->
          "%s: %s ms in flight%s"
              .formatted(
                  who, Texts.number(flight.delay() * 1000), flight.count() > 1 ? " at most" : "");
    };
  }
}
