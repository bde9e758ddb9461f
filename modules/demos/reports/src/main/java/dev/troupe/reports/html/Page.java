package dev.troupe.reports.html;

import static j2html.TagCreator.a;
import static j2html.TagCreator.body;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.footer;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.header;
import static j2html.TagCreator.li;
import static j2html.TagCreator.main;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.text;
import static j2html.TagCreator.ul;

import dev.troupe.reports.lanes.LatencyChart;
import dev.troupe.reports.lanes.RunChart;
import dev.troupe.reports.lanes.Side;
import dev.troupe.reports.lanes.WritesLane;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.reports.outcome.RunResult;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.Html;
import dev.troupe.simulation.chart.LaneChart;
import dev.troupe.simulation.chart.Texts;
import j2html.tags.DomContent;
import j2html.tags.specialized.HtmlTag;
import java.util.ArrayList;
import java.util.List;

/** Assembles the sections of the report. */
public final class Page {
  private Page() {}

  public static HtmlTag of(ReportInput input) {
    List<Side> sides = sides(input);
    return Html.page(input.outcome().scenario(), bodyOf(input, sides));
  }

  /** The twin comes first, because its failure shows what the pattern is for. */
  private static List<Side> sides(ReportInput input) {
    List<Side> sides = new ArrayList<>();
    input
        .twin()
        .ifPresent(
            recording ->
                sides.add(Side.of("Twin", input.outcome().twin().orElseThrow(), recording)));
    String subject = input.outcome().subject();
    String role = Character.toUpperCase(subject.charAt(0)) + subject.substring(1);
    sides.add(Side.of(role, input.outcome().pattern(), input.pattern()));
    return sides;
  }

  private static DomContent bodyOf(ReportInput input, List<Side> sides) {
    double seconds = sides.stream().mapToDouble(side -> side.recording().seconds()).max().orElse(1);
    Axis axis = LaneChart.axis(0, seconds);
    return body(
        Html.patterns(),
        main(
            headerOf(input),
            div(each(sides, side -> Cards.card(side))).withClass("cards"),
            explanation(input.outcome().pattern()),
            section(
                h2("What happened"),
                p(a("Watch it").withHref("replay.html"), text(" as it was at each moment."))
                    .withClass("note"),
                Legend.of(sides.stream().map(Side::recording).toList()),
                lanes(sides, axis)),
            MessagesSection.of(sides),
            CounterexampleSection.of(sides),
            section(
                h2("Latency of clients' calls"),
                p("One dot per response, at the time of its request; a cross where there was none. The "
                        + "solid line is the median of each second (of longer intervals in a long run), the "
                        + "dashed line the 99th percentile. Faults are in the background.")
                    .withClass("note"),
                latency(sides, axis)),
            section(h2("Checks"), Tables.checks(sides)),
            section(h2("What was reached and measured"), Tables.figures(sides)),
            section(h2("Run it again"), replay(input, sides)),
            footer(p("Troupe: patterns of distributed systems, and what breaks without them."))));
  }

  private static DomContent headerOf(ReportInput input) {
    Outcome outcome = input.outcome();
    return header(
        p("Troupe · %s world · seed %d".formatted(Texts.clean(outcome.world()), outcome.seed()))
            .withClass("eyebrow"),
        h1(Texts.clean(outcome.scenario())),
        p(Texts.clean(input.story())).withClass("story"),
        ul(each(input.patterns(), name -> li(Texts.clean(name)))).withClass("chips"),
        p(
                span(outcome.conclusion()).withClass("say"),
                span("exit code " + outcome.exitCode()).withClass("exit"))
            .withClass("conclusion exit-" + outcome.exitCode()));
  }

  private static DomContent lanes(List<Side> sides, Axis axis) {
    int peak =
        sides.stream().mapToInt(side -> WritesLane.peak(side.timeline(), axis)).max().orElse(1);
    return div(
        each(
            sides,
            side ->
                div(
                    heading(side),
                    div(RunChart.draw(side.recording(), side.timeline(), axis, peak))
                        .withClass("chart"),
                    story(side),
                    EventList.list(side))));
  }

  private static DomContent explanation(RunResult result) {
    List<String> lines = result.explanation().stream().map(Texts::clean).toList();
    String title = result.verdict() == RunVerdict.BROKEN ? "What led to the failure" : "Notes";
    return lines.isEmpty()
        ? text("")
        : section(h2(title), pre(String.join("\n", lines)).withClass("wrapped"));
  }

  private static DomContent story(Side side) {
    List<String> lines = side.judged().story().stream().map(Texts::clean).toList();
    return lines.isEmpty() ? text("") : pre(String.join("\n", lines)).withClass("wrapped");
  }

  private static DomContent latency(List<Side> sides, Axis axis) {
    LatencyChart.Range range = LatencyChart.Range.of(sides.stream().map(Side::recording).toList());
    return div(
        each(
            sides,
            side ->
                div(
                    heading(side),
                    div(LatencyChart.draw(side.recording(), axis, range)).withClass("chart"),
                    p(LatencyChart.caption(side.recording())).withClass("note"))));
  }

  static DomContent heading(Side side) {
    return h3(
        span(side.role()).withClass("role v-" + side.judged().verdict().label()),
        span(Texts.clean(side.recording().title())));
  }

  private static DomContent replay(ReportInput input, List<Side> sides) {
    return div(
        pre(code(Texts.clean(input.replay()))),
        each(
            sides,
            side ->
                ul(each(
                        List.copyOf(side.recording().files().entrySet()),
                        file ->
                            li(
                                span("%s, %s: ".formatted(side.role(), Texts.clean(file.getKey()))),
                                code(Texts.clean(file.getValue())))))
                    .withClass("files")));
  }
}
