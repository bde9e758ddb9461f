package dev.troupe.simulation.explain;

import dev.troupe.simulation.explain.ClusterHistory.NodeChange;
import dev.troupe.simulation.explain.Entry.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Renders a recorded run as a page without scripts: an overview in which time is to scale, and a
 * sequence diagram with one row per entry.
 */
final class TimelinePage {

  private static final int MAX_LANES = 12;
  private static final int MAX_CLUSTER_ROWS = 300;
  private static final int CONTEXT_ROWS = 15; // before each selected entry
  private static final int LEFT = 90;
  private static final int WIDTH = 1000;
  private static final int LANE_HEIGHT = 24;
  private static final int LANE_WIDTH = 56;

  private final Recorder recorder;
  private final Selection selection;
  private final List<String> lanes;
  private final long end;

  TimelinePage(Recorder recorder, Selection selection, List<String> nodes) {
    this.recorder = recorder;
    this.selection = selection;
    this.end = Math.max(1, recorder.end());
    Set<String> involved =
        selection.shown().stream().map(entry -> entry.at.node()).collect(Collectors.toSet());
    this.lanes =
        nodes.stream()
            .filter(node -> nodes.size() <= MAX_LANES || involved.contains(node))
            .limit(MAX_LANES)
            .toList();
  }

  String render(String title, String summary, List<Entry> actions, List<Entry> clusterEvents) {
    List<Entry> cluster = Selection.latest(clusterEvents, MAX_CLUSTER_ROWS);
    List<Entry> rows = Explanation.inOrder(cluster, withContext(actions));
    return format(
        template(),
        escape(title),
        escape(summary),
        overview(Explanation.inOrder(cluster, selection.shown())),
        laneNames(),
        rows.stream().map(this::row).collect(Collectors.joining("\n")));
  }

  private List<Entry> withContext(List<Entry> actions) {
    List<Entry> rows = new ArrayList<>(selection.shown());
    for (Entry selected : selection.shown()) {
      rows.addAll(
          Selection.latest(actions.subList(0, actions.indexOf(selected) + 1), CONTEXT_ROWS));
    }
    return rows;
  }

  private String overview(List<Entry> entries) {
    int height = (lanes.size() + 1) * LANE_HEIGHT;
    var svg =
        new StringBuilder(format("<svg viewBox='0 0 %d %d'>", LEFT + WIDTH + 30, height + 22));
    for (int lane = -1; lane < lanes.size(); lane++) {
      svg.append(
          format(
              "<text x='%d' y='%d' text-anchor='end'>%s</text><path class='lane' d='M%d %dh%d'/>",
              LEFT - 10, y(lane) + 4, lane < 0 ? "cluster" : name(lane), LEFT, y(lane), WIDTH));
    }
    lanes.forEach(node -> svg.append(outages(node)));
    for (int tick = 0; tick <= 5; tick++) {
      svg.append(
          format(
              "<text x='%d' y='%d' text-anchor='middle'>%.1f s</text>",
              LEFT + WIDTH * tick / 5, height + 14, end / 5e9 * tick));
    }
    for (Entry entry : entries) {
      svg.append(
          format(
              "<a href='#e%d' class='%s'><circle cx='%.1f' cy='%d' r='4'><title>%s s: %s</title></circle></a>",
              entry.at.index(),
              style(entry),
              x(entry.at.nanos()),
              y(entry.kind == Kind.CLUSTER ? -1 : lanes.indexOf(entry.at.node())),
              entry.time(),
              escape(entry.text(end))));
    }
    return svg + "</svg>";
  }

  /** Draws the intervals in which a node was down or paused. */
  private String outages(String node) {
    List<NodeChange> changes =
        recorder.cluster().nodeChanges().stream().filter(it -> it.node().equals(node)).toList();
    var bands = new StringBuilder();
    for (int i = 0; i < changes.size(); i++) {
      NodeChange change = changes.get(i);
      if (Set.of("crash", "kill", "ended", "remove", "pause").contains(change.what())) {
        long until = i + 1 < changes.size() ? changes.get(i + 1).nanos() : end;
        bands.append(
            format(
                "<rect class='%s' x='%.1f' y='%d' width='%.1f' height='16'/>",
                change.what().equals("pause") ? "paused" : "down",
                x(change.nanos()),
                y(lanes.indexOf(node)) - 8,
                x(until) - x(change.nanos())));
      }
    }
    return bands.toString();
  }

  private String laneNames() {
    var svg = new StringBuilder(format("<svg width='%d' height='20'>", lanes.size() * LANE_WIDTH));
    for (int lane = 0; lane < lanes.size(); lane++) {
      svg.append(
          format("<text x='%d' y='14' text-anchor='middle'>%s</text>", column(lane), name(lane)));
    }
    return svg + "</svg>";
  }

  private String row(Entry entry) {
    return format(
        "<tr id='e%d' class='%s'><td>%s</td><td>%d</td><td class='lanes' style='width:%dpx'><svg height='24' width='%5$d'>%s</svg></td><td>%s</td></tr>",
        entry.at.index(),
        style(entry),
        entry.time(),
        entry.at.step(),
        lanes.size() * LANE_WIDTH,
        symbol(entry),
        escape(entry.text(end)));
  }

  /** A message between nodes is an arrow, a write is a square, and anything else is a dot. */
  private String symbol(Entry entry) {
    int lane = entry.kind == Kind.CLUSTER ? -1 : lanes.indexOf(entry.at.node());
    if (lane < 0) {
      return "";
    }
    int from = column(lane);
    if (entry.kind == Kind.WRITE) {
      return format("<rect x='%d' y='7' width='10' height='10'/>", from - 5);
    }
    String dot = format("<circle cx='%d' cy='12' r='4'/>", from);
    int target = entry.receiver() == null ? -1 : lanes.indexOf(entry.receiver().node());
    if (target < 0 || target == lane) {
      return dot;
    }
    int back = target > lane ? -7 : 7;
    return dot
        + format(
            "<path class='%s' d='M%d 12H%d'/><path d='M%3$d 12m%d -4l%d 4l%4$d 4'/>",
            entry.isLost(end) ? "lost" : "sent", from, column(target), back, -back);
  }

  private String style(Entry entry) {
    if (entry.kind == Kind.FAULT || entry.kind == Kind.CLUSTER) {
      return entry.kind.name().toLowerCase(Locale.ROOT);
    }
    if (selection.chain().contains(entry)) {
      return "chain";
    }
    return selection.shown().contains(entry) ? "related" : "context";
  }

  private String name(int lane) {
    return escape(lanes.get(lane));
  }

  private double x(long nanos) {
    return LEFT + Math.min(1, (double) nanos / end) * WIDTH;
  }

  private static int y(int lane) {
    return (lane + 1) * LANE_HEIGHT + LANE_HEIGHT / 2;
  }

  private static int column(int lane) {
    return lane * LANE_WIDTH + LANE_WIDTH / 2;
  }

  private static String format(String template, Object... arguments) {
    return String.format(Locale.ROOT, template, arguments);
  }

  /** Escapes the text of an element. Attributes never contain text from the run. */
  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  private static String template() {
    try (InputStream page = TimelinePage.class.getResourceAsStream("timeline.html")) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
