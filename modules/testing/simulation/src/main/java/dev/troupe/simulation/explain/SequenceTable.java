package dev.troupe.simulation.explain;

import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.input;
import static j2html.TagCreator.label;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;

import dev.troupe.simulation.chart.LaneChart;
import dev.troupe.simulation.chart.Svg;
import dev.troupe.simulation.chart.Texts;
import dev.troupe.simulation.explain.Entry.Kind;
import j2html.tags.DomContent;
import java.util.List;

/**
 * A sequence diagram with one row per entry and one column per node.
 *
 * @param end the time at which the run ended, in nanoseconds
 */
record SequenceTable(Selection selection, List<String> nodes, long end) {

  private static final int COLUMN_WIDTH = 56; // as in the style sheet
  private static final int ROW_HEIGHT = 24;

  DomContent of(List<Entry> entries) {
    Svg names = strip();
    nodes.forEach(node -> names.with(Svg.text("tick", x(node), 16, LaneChart.shortened(node))));
    return section(
        h2("Message by message"),
        p("An arrow is a message between nodes, dashed if it was never handled. A square is a write"
                + " to the journal. The causal chain is highlighted.")
            .withClass("note"),
        input().withType("checkbox").withId("context"),
        label(" Also show the other actions just before each row").withFor("context"),
        table(
                thead(
                    tr(
                        th("seconds").withClass("number"),
                        th("step").withClass("number"),
                        th(names).withClass("lanes"),
                        th("what happened"))),
                tbody(each(entries, this::row)))
            .withClass("sequence"));
  }

  private DomContent row(Entry entry) {
    String style = selection.styleOf(entry);
    return tr(
            td(entry.time()).withClass("number"),
            td(Long.toString(entry.at.step())).withClass("number"),
            td(strip().with(symbol(entry, Svg.group(style)))).withClass("lanes"),
            td(Texts.clean(entry.text(end).replaceAll("\\s+", " "))))
        .withId("e" + entry.at.index())
        .withClass(style);
  }

  private Svg strip() {
    int width = nodes.size() * COLUMN_WIDTH;
    return Svg.chart(width, ROW_HEIGHT, "").attr("width", width).attr("height", ROW_HEIGHT);
  }

  private Svg symbol(Entry entry, Svg group) {
    if (entry.kind == Kind.CLUSTER || !nodes.contains(entry.at.node())) {
      return group;
    }
    int from = x(entry.at.node());
    if (entry.kind == Kind.WRITE) {
      return group.with(Svg.rect("point", from - 5, 7, 10, 10));
    }
    group.with(Svg.circle("point", from, 12, 4));
    Actor receiver = entry.receiver();
    int to = receiver != null && nodes.contains(receiver.node()) ? x(receiver.node()) : from;
    if (to != from) {
      int back = to > from ? to - 7 : to + 7;
      group.with(
          Svg.line(entry.isLost(end) ? "shaft lost" : "shaft", from, 12, to, 12),
          Svg.path("head", "M" + back + " 8L" + to + " 12L" + back + " 16z"));
    }
    return group;
  }

  private int x(String node) {
    return nodes.indexOf(node) * COLUMN_WIDTH + COLUMN_WIDTH / 2;
  }
}
