package dev.troupe.simulation.chart;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * Draws the faults of one lane. Node faults hatch the whole lane. Faults of its outgoing links get
 * their own rows below it, so that they do not overlap.
 */
@API(status = API.Status.INTERNAL)
public final class FaultBands {
  public static final double ROW = 15;
  private static final double LETTER = 6.2;

  /**
   * A fault of a node, or of one of its outgoing links.
   *
   * @param to the link's receiver; empty for a fault of the node
   * @param start in seconds, like {@code end}
   * @param style the hatching: pause, crash, disk, clock, cut or slow
   * @param word the label
   * @param text the tooltip
   */
  public record Band(
      String from, String to, double start, double end, String style, String word, String text) {}

  /**
   * A link fault towards one or more receivers, with its position.
   *
   * @param before whether the label is left of the band
   * @param left the left edge of band and label together
   * @param right their right edge
   */
  private record LinkBand(
      Band fault,
      int row,
      double x,
      double width,
      String label,
      double labelX,
      boolean before,
      double left,
      double right) {}

  private final Axis axis;
  private final List<Band> node = new ArrayList<>();
  private final List<LinkBand> links = new ArrayList<>();
  private int rows;

  /** Lays out those of the bands that belong to the named node. */
  public FaultBands(String name, List<Band> bands, Axis axis) {
    this.axis = axis;
    Map<List<Object>, List<Band>> sameLinks = new LinkedHashMap<>();
    for (Band fault : bands) {
      if (!fault.from().equals(name) || !axis.shows(fault.start(), fault.end())) {
        continue;
      }
      if (!fault.to().isEmpty()) {
        sameLinks
            .computeIfAbsent(
                List.of(fault.word(), fault.start(), fault.end()), any -> new ArrayList<>())
            .add(fault);
      } else {
        node.add(fault);
      }
    }
    sameLinks.values().forEach(this::place);
  }

  /** Returns the total height of the rows of link faults. */
  public double linkHeight() {
    return rows * ROW;
  }

  /** Hatches the node's own faults. */
  public Svg nodeBands(double top, double height) {
    Svg bands = Svg.group("faults");
    for (Band fault : node) {
      double x = axis.clamped(fault.start());
      double width = axis.clamped(fault.end()) - x;
      bands.with(
          Svg.rect("band " + fault.style(), x, top, Math.max(width, 2), height).tip(tip(fault)));
      String label = "%s %s".formatted(fault.word(), length(fault));
      if (width > label.length() * LETTER) {
        bands.with(Svg.text("fault-label", x + 5, top + 11.5, label));
      }
    }
    return bands;
  }

  /** Draws the rows of link faults, starting at {@code top}. */
  public Svg linkBands(double top) {
    Svg bands = Svg.group("faults");
    for (LinkBand band : links) {
      double y = top + band.row() * ROW;
      bands.with(
          Svg.rect("band " + band.fault().style(), band.x(), y + 1, band.width(), ROW - 3)
              .tip(tip(band.fault())));
      bands.with(
          Svg.text(
              band.before() ? "fault-label end" : "fault-label",
              band.labelX(),
              y + ROW - 4,
              band.label()));
    }
    return bands;
  }

  /** Uses the first row in which neither the band nor its label overlaps another. */
  private void place(List<Band> same) {
    Set<String> receivers = new LinkedHashSet<>();
    same.forEach(fault -> receivers.add(fault.to()));
    Band fault = same.getFirst();
    double x = axis.clamped(fault.start());
    double width = Math.max(axis.clamped(fault.end()) - x, 3);
    String label = fault.word() + " → " + String.join(", ", receivers);
    double letters = label.length() * LETTER;
    boolean inside = width > letters;
    boolean before = !inside && x + width + letters > axis.right();
    double left = before ? x - 4 - letters : x;
    double right = inside || before ? x + width : x + width + 4 + letters;
    int row = 0;
    while (taken(row, left, right)) {
      row++;
    }
    rows = Math.max(rows, row + 1);
    double labelX = inside ? x + 5 : before ? x - 4 : x + width + 4;
    links.add(new LinkBand(fault, row, x, width, label, labelX, before, left, right));
  }

  private boolean taken(int row, double left, double right) {
    return links.stream()
        .anyMatch(band -> band.row() == row && band.left() <= right && left <= band.right());
  }

  private String length(Band fault) {
    return Texts.number(Math.round((fault.end() - fault.start()) * 10) / 10.0) + " s";
  }

  private String tip(Band fault) {
    return "%s (%s s to %s s)"
        .formatted(fault.text(), Texts.number(fault.start()), Texts.number(fault.end()));
  }
}
