package dev.troupe.reports.lanes;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Marks.Symbol;
import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.shapes.Signs;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.FaultBands;
import dev.troupe.simulation.chart.LaneChart;
import dev.troupe.simulation.chart.Svg;
import dev.troupe.simulation.chart.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A node's lane: its terms as leader, its faults and its events. */
public record NodeLane(
    String node, Recording recording, Timeline timeline, Axis axis, FaultBands faults)
    implements LaneChart.Lane {
  private static final double BODY = 46;
  private static final double BAND_TOP = 17;
  private static final double BAND = 19;

  @Override
  public String name() {
    return node;
  }

  @Override
  public double height() {
    return BODY + faults.linkHeight();
  }

  @Override
  public Svg draw(double y) {
    Svg lane = Svg.group("node");
    Svg reigns = Svg.group("reigns");
    visibleTenures().forEach(tenure -> reigns.with(tenure(tenure, y + BAND_TOP)));
    lane.with(reigns);
    lane.with(lines(y + BAND_TOP + BAND + 2));
    lane.with(faults.nodeBands(y, BODY));
    lane.with(labels(y + BAND_TOP));
    lane.with(faults.linkBands(y + BODY));
    lane.with(marks(Svg.group("marks"), y + BAND_TOP + BAND / 2));
    return lane;
  }

  /** Returns the node's terms as leader that the axis can show. */
  public List<Timeline.Tenure> visibleTenures() {
    var tenures = new ArrayList<Timeline.Tenure>();
    double drawnTo = Double.NEGATIVE_INFINITY;
    for (Timeline.Tenure tenure : timeline.tenures()) {
      // Skip terms that would be drawn on the same pixel as the previous one.
      if (tenure.node().equals(node)
          && axis.shows(tenure.start(), tenure.end())
          && axis.clamped(tenure.end()) - drawnTo > 1) {
        tenures.add(tenure);
        drawnTo = axis.clamped(tenure.end());
      }
    }
    return tenures;
  }

  private Svg tenure(Timeline.Tenure tenure, double y) {
    double x = axis.clamped(tenure.start());
    double width = Math.max(axis.clamped(tenure.end()) - x, 1.5);
    return Svg.rect("fill " + generation(tenure.generation()), x, y, width, BAND)
        .attr("rx", "3")
        .tip(
            "%s leads in generation %d, %s s to %s s"
                .formatted(
                    node,
                    tenure.generation(),
                    Texts.number(tenure.start()),
                    Texts.number(tenure.end())));
  }

  /** Drawn above the hatching, so that they stay legible. */
  private Svg labels(double y) {
    Svg labels = Svg.group("labels");
    for (Timeline.Tenure tenure : visibleTenures()) {
      double x = axis.clamped(tenure.start());
      String label = "gen " + tenure.generation();
      if (axis.clamped(tenure.end()) - x > 14 + 7 * label.length()) {
        labels.with(
            Svg.text("gen-label on-" + generation(tenure.generation()), x + 11, y + 13.5, label));
      }
    }
    return labels;
  }

  /** Draws frequent events as thin lines. */
  private Svg lines(double y) {
    StringBuilder path = new StringBuilder();
    String last = "";
    for (TraceEvent event : recording.events()) {
      double at = recording.seconds(event);
      if (event.node().equals(node) && isLine(event) && axis.shows(at)) {
        String x = Svg.px(axis.x(at));
        if (!x.equals(last)) {
          path.append("M").append(x).append(' ').append(Svg.px(y)).append("v5");
          last = x;
        }
      }
    }
    return Svg.path("batches", path.isEmpty() ? "M0 0" : path.toString());
  }

  private boolean isLine(TraceEvent event) {
    return recording.marks().of(event).filter(sign -> sign.symbol() == Symbol.LINE).isPresent();
  }

  /** Omits a symbol that would cover an identical one, which bounds the size of the chart. */
  public Svg marks(Svg marks, double y) {
    Map<String, Double> last = new LinkedHashMap<>();
    for (Timeline.Mark mark : timeline.marks()) {
      double x = axis.x(mark.at());
      String what = mark.event().what() + mark.event().text("to");
      if (mark.event().node().equals(node)
          && axis.shows(mark.at())
          && x - last.getOrDefault(what, -9.0) > 2) {
        var sign = recording.marks().of(mark.event());
        sign.ifPresent(it -> marks.with(Signs.draw(it, x, y).tip(mark.text())));
        last.put(what, x);
      }
    }
    return marks;
  }

  public static String generation(long generation) {
    return "g" + Math.floorMod(generation - 1, 5L);
  }
}
