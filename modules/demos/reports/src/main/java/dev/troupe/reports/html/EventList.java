package dev.troupe.reports.html;

import static j2html.TagCreator.a;
import static j2html.TagCreator.details;
import static j2html.TagCreator.each;
import static j2html.TagCreator.p;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.tr;

import dev.troupe.reports.events.Sentences;
import dev.troupe.reports.lanes.Side;
import dev.troupe.reports.lanes.Timeline.Mark;
import dev.troupe.simulation.chart.Texts;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Locale;

/** A collapsible list of a run's notable events. */
final class EventList {
  private static final int MAX_EVENTS = 150;

  private EventList() {}

  /** Each timestamp links to that time in the replay page next to the report. */
  static DomContent list(Side side) {
    List<Mark> marks = side.timeline().marks();
    return details()
        .with(summary(Texts.count(marks.size(), "event") + " in words"))
        .with(
            table()
                .withClass("moments")
                .with(
                    tbody(
                        each(
                            marks.subList(0, Math.min(MAX_EVENTS, marks.size())),
                            mark -> row(side, mark)))))
        .condWith(
            marks.size() > MAX_EVENTS,
            p("and " + (marks.size() - MAX_EVENTS) + " more in the trace").withClass("note"));
  }

  private static DomContent row(Side side, Mark mark) {
    String at = String.format(Locale.ROOT, "%.3f", mark.at());
    String link = "replay.html#side=%s&t=%s".formatted(side.role().toLowerCase(Locale.ROOT), at);
    return tr(
        td(a(at + " s").withHref(link)).withClass("number"),
        td(Texts.clean(Sentences.of(mark.event()))));
  }
}
