package dev.troupe.simulation.explain;

import static j2html.TagCreator.body;
import static j2html.TagCreator.div;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.header;
import static j2html.TagCreator.main;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.section;

import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.FaultBands;
import dev.troupe.simulation.chart.FaultBands.Band;
import dev.troupe.simulation.chart.Html;
import dev.troupe.simulation.chart.LaneChart;
import dev.troupe.simulation.chart.LegendEntry;
import dev.troupe.simulation.chart.Svg;
import dev.troupe.simulation.chart.Texts;
import dev.troupe.simulation.explain.Entry.Kind;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a recorded run as a page: the lane chart that scenarios have, and a sequence diagram. */
final class TimelinePage {

  private static final int MAX_LANES = 12;
  private static final int MAX_CLUSTER_ROWS = 300;
  private static final int CONTEXT_ROWS = 15; // before each selected entry
  private static final double LANE_HEIGHT = 46;

  private final Selection selection;
  private final List<String> nodes;
  private final long end;
  private final Axis axis;
  private final List<Band> bands;

  TimelinePage(Recorder recorder, Selection selection, List<String> allNodes) {
    this.selection = selection;
    this.end = Math.max(1, recorder.end());
    this.axis = LaneChart.axis(0, end / 1e9);
    this.bands = recorder.cluster().outages().bands(end);
    Set<String> involved =
        selection.shown().stream().map(entry -> entry.at.node()).collect(Collectors.toSet());
    this.nodes =
        allNodes.stream()
            .filter(node -> allNodes.size() <= MAX_LANES || involved.contains(node))
            .limit(MAX_LANES)
            .toList();
  }

  String render(
      String title, String faults, String replay, List<Entry> actions, List<Entry> clusterEvents) {
    List<Entry> cluster = Selection.latest(clusterEvents, MAX_CLUSTER_ROWS);
    var sequence = new SequenceTable(selection, nodes, end);
    return Html.text(
        Html.page(
            title,
            body(
                Html.patterns(),
                main(
                    header(
                        p("Troupe · failed simulation").withClass("eyebrow"),
                        h1(Texts.clean(title.replaceAll("\\s+", " "))).withClass("failure")),
                    section(
                        h2("What happened"),
                        lines(faults),
                        p("The run fails at the right edge. Click a dot to go to its row.")
                            .withClass("note"),
                        legend(),
                        div(chart(Explanation.inOrder(cluster, selection.shown())))
                            .withClass("chart")),
                    sequence.of(Explanation.inOrder(cluster, withContext(actions))),
                    section(h2("Run it again"), lines(replay))))));
  }

  private static DomContent lines(String text) {
    return pre(text.lines().map(Texts::clean).collect(Collectors.joining("\n")))
        .withClass("wrapped");
  }

  private List<Entry> withContext(List<Entry> actions) {
    List<Entry> rows = new ArrayList<>(selection.shown());
    for (Entry selected : selection.shown()) {
      rows.addAll(
          Selection.latest(actions.subList(0, actions.indexOf(selected) + 1), CONTEXT_ROWS));
    }
    return rows;
  }

  private DomContent legend() {
    return LegendEntry.list(
        List.of(
            new LegendEntry(dot("chain", 14, 10), "causal chain"),
            new LegendEntry(dot("related", 14, 10), "related by a value or an actor"),
            new LegendEntry(dot("fault", 14, 10), "fault"),
            new LegendEntry(dot("cluster", 14, 10), "cluster event"),
            band("crash", "down"),
            band("pause", "paused"),
            band("cut", "outgoing link cut or stalled")));
  }

  private LegendEntry band(String style, String text) {
    boolean isShown = bands.stream().anyMatch(band -> band.style().equals(style));
    return new LegendEntry(isShown, Svg.rect("band " + style, 1, 2, 26, 16), text);
  }

  /** The first lane has the entries that belong to no node. */
  private Svg chart(List<Entry> entries) {
    Stream<Lane> ofNodes =
        nodes.stream()
            .map(
                node ->
                    new Lane(
                        node,
                        entries.stream().filter(it -> isOfNode(it) && it.at.node().equals(node))));
    var ofCluster = new Lane("cluster", entries.stream().filter(it -> !isOfNode(it)));
    return LaneChart.draw(
        "A lane per node, with faults and the causal chain",
        Stream.concat(Stream.of(ofCluster), ofNodes).toList(),
        axis);
  }

  private boolean isOfNode(Entry entry) {
    return entry.kind != Kind.CLUSTER && nodes.contains(entry.at.node());
  }

  private static Svg dot(String style, double x, double y) {
    return Svg.group(style).with(Svg.circle("point", x, y, 4));
  }

  private final class Lane implements LaneChart.Lane {
    private final String name;
    private final List<Entry> entries;
    private final FaultBands faults;

    Lane(String name, Stream<Entry> entries) {
      this.name = name;
      this.entries = entries.toList();
      this.faults = new FaultBands(name, bands, axis);
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public double height() {
      return LANE_HEIGHT + faults.linkHeight();
    }

    @Override
    public Svg draw(double y) {
      Svg lane =
          Svg.group("node")
              .with(faults.nodeBands(y, LANE_HEIGHT), faults.linkBands(y + LANE_HEIGHT));
      for (Entry entry : entries) {
        Svg dot = dot(selection.styleOf(entry), axis.clamped(entry.at.nanos() / 1e9), y + 27);
        lane.with(
            Svg.link("#e" + entry.at.index(), dot.tip(entry.time() + " s: " + entry.text(end))));
      }
      return lane;
    }
  }
}
